"""What some checks need from the machine. Such a check asks first, and is skipped if something is missing. Not run by itself.

A script does not ask for its Python libraries, because `cargo xtask` does that before it starts the script.
"""

import os
import shutil
import sys


def skip(check: str, reason: str) -> None:
    """Adds a check to the list that `cargo xtask` prints at its end. In CI, which must run everything, the script fails."""
    if "CI" in os.environ:
        sys.exit(f"{check} cannot be checked, because {reason}")
    line = f"SKIPPED: {check}, because {reason}"
    print(line, flush=True)
    if skipped_file := os.environ.get("USHER_SKIPPED"):
        with open(skipped_file, "a") as skipped:
            print(line, file=skipped)


def lacks(check: str, *programs: str) -> bool:
    """Whether a check must be left out because one of these programs is missing. If so, it is reported as skipped."""
    missing = [program for program in programs if not shutil.which(program)]
    if missing:
        skip(check, f"PATH has no {' and no '.join(missing)}")
    return bool(missing)
