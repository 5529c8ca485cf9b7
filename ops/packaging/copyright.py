#!/usr/bin/env python3
"""Prints the licences of everything that the program contains, in Debian's machine-readable format.

Usage: copyright.py CHECKOUTS       CHECKOUTS: folder with the sources of the packages that the program is built from
"""
import pathlib
import re
import sys

HEAD = """\
Format: https://www.debian.org/doc/packaging-manuals/copyright-format/1.0/
Upstream-Name: Esep
Comment: The program contains the Swift packages and the Swift runtime that are listed below. SQLite, LZ4, zlib and
 the C and C++ libraries are packages of their own.

Files: *
Copyright: the authors of Esep
License: undecided
 The licence of Esep is not yet decided by the owner.

Files: Sources/Law/LawData/*
Copyright: the bodies that enacted the laws and orders, GeoNames, the authors of the package holidays
License: data
 Laws and orders are official texts and no objects of copyright. Names of settlements come from GeoNames
 (https://www.geonames.org) under CC BY 4.0, days off from the package holidays under the MIT licence. Each file names
 its source.

Files: swift/*
Copyright: Apple Inc. and the Swift project authors
License: Apache-2.0 with Swift-exception
Comment: The Swift runtime: standard library, Dispatch and Foundation.

Files: swift-foundation-icu/*
Copyright: Unicode, Inc.
License: Unicode-3.0
Comment: The part of ICU that Foundation contains.
"""

TEXTS = """\
License: Apache-2.0
 On Debian, the text is in /usr/share/common-licenses/Apache-2.0. Elsewhere it is at
 https://www.apache.org/licenses/LICENSE-2.0

License: Apache-2.0 with Swift-exception
 The Apache License 2.0, see above, with this exception:
 .
 As an exception, if you use this Software to compile your source code and portions of this Software are embedded into
 the binary product as a result, you may redistribute such product without providing attribution as would otherwise be
 required by Sections 4(a), 4(b) and 4(d) of the License.

License: Unicode-3.0
"""

HOLDER = re.compile(r"[Cc]opyright (?:\([cC]\) |© )?(?:\d{4}[\d ,-]*|(?=the [A-Z]))([^\n]+)")
SOURCES = {".swift", ".c", ".cc", ".h", ".S"}


def field(text):
    """Text as a continued field: an empty line is a dot."""
    return "\n".join(" " + (line.rstrip() or ".") for line in text.strip().split("\n"))


def licence(file):
    """Name of a licence. Only texts that are not at the end of the whole follow the name."""
    text = file.read_text(encoding="utf-8")
    words = " ".join(text.split())
    if "Apache License" in words and "Version 2.0" in words:
        return "Apache-2.0 with Swift-exception" if "Runtime Library Exception" in words else "Apache-2.0"
    is_mit = "Permission is hereby granted, free of charge" in words
    return f"{'Expat' if is_mit else 'licence-of-' + file.parent.name}\n{field(text)}"


def holders(files):
    found = set()
    for file in files:
        head = file.read_bytes()[:1500].decode("utf-8", "replace")
        found |= {re.sub(r"[. ]*All rights reserved.*", "", h, flags=re.I).strip(" */.,") for h in HOLDER.findall(head)}
    return sorted(found - {""})


def stanza(folder, file):
    """One licence file, with the files that it covers."""
    place = file.parent
    files = [f for f in place.rglob("*") if f.suffix in SOURCES and f.is_file()]
    owners = holders([file, *(f for f in files if "Sources" in f.parts)])
    lines = [f"Files: {place.relative_to(folder)}/*", "Copyright: " + "\n ".join(owners), "License: " + licence(file)]
    notices = [notice.read_text(encoding="utf-8") for notice in sorted(place.glob("NOTICE*"))]
    return "\n".join(lines + (["Comment:\n" + field("\n".join(notices))] if notices else []))


def main(folder):
    files = sorted(folder.glob("*/LICENSE*")) + sorted(folder.glob("*/Sources/**/LICENSE*"))
    without = {p.name for p in folder.glob("*/")} - {f.parent.name for f in files}
    if without or not files:
        sys.exit(f"These packages have no licence: {', '.join(sorted(without)) or folder}. Nothing was written.")
    unicode_text = pathlib.Path(__file__).with_name("Unicode-3.0.txt").read_text(encoding="utf-8")
    stanzas = [stanza(folder, file) for file in files]
    print("\n\n".join([HEAD.strip(), *stanzas, TEXTS + field(unicode_text)]))


if __name__ == "__main__":
    if len(sys.argv) != 2:
        sys.exit(__doc__.strip())
    main(pathlib.Path(sys.argv[1]))
