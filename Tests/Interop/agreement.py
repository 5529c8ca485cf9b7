"""Runs the tests in figures/ in their order, on one cluster. The environment names the database, as for `psql`.

usage: agreement.py ESEP FOLDER
"""

import sys
import traceback

from figures import duties, indicators, manual, offices, queries
from figures.country import Country

country, failed = Country(*sys.argv[1:]), 0
try:
    country.start()
    for module in queries, manual, duties, indicators, offices:
        for name, test in vars(module).items():
            if name.startswith("test_"):
                print(name.removeprefix("test_").replace("_", " "))
                try:
                    test(country)
                except (AssertionError, SystemExit):
                    traceback.print_exc()
                    failed += 1
finally:
    country.cluster.stop()
sys.exit(f"{failed} tests failed" if failed else 0)
