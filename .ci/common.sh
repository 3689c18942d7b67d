# shellcheck shell=bash
# What the scripts install, install-tools and missing-packages share. They read this file with `source`.

# All checkouts of a user share this folder. `cargo xtask` finds it in the same way.
tools=${XDG_CACHE_HOME:-$HOME/.cache}/usher/tools

# Sets $nightly from a script's arguments.
read_nightly_option() {
  case "$#:${1-}" in
    0:) nightly=false ;;
    1:--nightly) nightly=true ;;
    *) echo "usage: $0 [--nightly]" >&2; exit 2 ;;
  esac
}

# Succeeds if all of these programs are on the PATH.
has() {
  local program
  for program in "$@"; do
    command -v "$program" >/dev/null || return 1
  done
}

# Succeeds if all of these programs are in the tools folder.
has_in_tools() {
  local program
  for program in "$@"; do
    [ -x "$tools/bin/$program" ] || return 1
  done
}

has_apt() {
  has apt-get apt-cache dpkg-deb
}

# Distributions have old versions of Node, so it is asked for and never installed.
has_node() {
  local version
  version=$(node --version 2>/dev/null) || return 1
  version=${version#v}
  [ "${version%%.*}" -ge 26 ]
}

# rustup puts these programs on the PATH even if their components are missing, so they have to be started.
has_rust_linters() {
  { rustfmt --version && clippy-driver --version; } >/dev/null 2>&1
}

# Succeeds if the tools folder is a Python environment that works. An upgrade of the system's Python can break it.
has_python_environment() {
  has_in_tools pip && "$tools/bin/python3" -c 'import pip' 2>/dev/null
}

can_create_python_environment() {
  python3 -c 'import ensurepip, sys, venv; sys.exit(sys.version_info < (3, 11))' 2>/dev/null
}

# The tests look for a proxy in /usr/sbin and on the PATH.
has_proxy() {
  [ -x "/usr/sbin/$1" ] || has "$1"
}
proxies=(nginx haproxy caddy)

# Prints the name of a missing package, a tab, and the checks that are skipped without it.
report() {
  printf '%s\t%s\n' "$1" "$2"
}

# Reports each package that the checks lack and `apt-get install` can provide.
report_missing_debian_packages() {
  has cc make || report build-essential "everything that has to be compiled"
  has_python_environment || can_create_python_environment ||
    report python3-venv "cargo-deny, and all checks that use Python's libraries (they need Python 3.11 or later)"
  has chromium-headless-shell || has chromium || has chromium-browser || has google-chrome ||
    report chromium-headless-shell "all browser scenarios (any other Chromium or Chrome will do too)"
  has firefox-esr || has firefox || report firefox-esr "the purchase in Firefox"
  has WebKitWebDriver || report webkit2gtk-driver "the purchase in WebKit"
  has xvfb-run || report xvfb "the purchase in WebKit, which needs a display"
  has xauth || report xauth "the purchase in WebKit, which needs a display"
  has ip || report iproute2 "the tests that cut networks, and running the Kubernetes pods"
  has faketime || report faketime "the tests that change the clock or open the data of released versions"
  has strace || report strace "the tests in which writes to a disk fail or stall"
  has xz || report xz-utils "the tests that open the data of released versions"
  has openssl || report openssl "the browser scenarios with a mail server, and checks of Apple Wallet's passes"
  has curl || report curl "the examples in the API's manual"
  has jq || report jq "the examples in the API's manual"
  has git || report git "the test of the commit in the program's version, and the nightly upgrade"
  if $nightly; then
    [ -d /usr/share/ca-certificates/mozilla ] || report ca-certificates "building Usher's packages, which contain them"
    has debootstrap || report debootstrap "installing Usher's packages on a bare Debian"
    has buildah || report buildah "installing Usher's packages, of which one is an image"
  fi
}

# Options for the calls of apt below. A script that keeps its own package lists sets them.
apt_options=()

# Succeeds if apt's package lists have this package.
is_in_package_lists() {
  [[ $(LC_ALL=C apt-cache "${apt_options[@]}" policy "^$1\$") == *"Candidate: "[0-9]* ]]
}

# Downloads the package $1 into the folder $2, and unpacks it into $2/root. Unlike installing it, that needs no root
# and starts no service.
unpack() {
  (cd "$2" && apt-get "${apt_options[@]}" download -q "$1")
  dpkg-deb --extract "$2/$1"_*.deb "$2/root"
}
