"""Compares sections 1 and 1-1 of form 1-M with an independent count of seeded random case histories."""

import argparse
import sys

from histories.driver import Country, explain
from histories.generator import Generator
from nodes import Cluster


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program")
    parser.add_argument("folder")
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--cases", type=int, default=500, help="the least number of cases")
    options = parser.parse_args()
    cluster = Cluster(options.program, options.folder)
    try:
        country = Country(cluster)
        cases = Generator(options.seed, country.read_subkinds()).generate(options.cases)
        documents = country.load(cases)
        cells, differences = country.compare(cases)
    finally:
        cluster.stop()
    explain(differences, cases)
    print(f"seed {options.seed}: {len(cases)} cases, {documents} documents, {len(differences)} of {cells} cells differ")
    sys.exit(1 if differences else 0)


if __name__ == "__main__":
    main()
