# shellcheck shell=sh
# The command "earshot install DIR", from a clone or from the installation $installed. The caller defines fail and load.
: "${installed?}"

install_usage='Usage: earshot install DIR
Install Earshot as DIR/bin/earshot, with its files in DIR/lib/earshot and DIR/share.
An earlier installation there is replaced.'

# Refuses a folder in which installing would replace what is not Earshot's.
check_destination() {
  [ ! -e "$1" ] || [ -d "$1" ] || fail "'$1' is a file; name a folder, such as ~/.local"
  for part in bin lib share; do
    { mkdir -p "$1/$part" && [ -w "$1/$part" ]; } 2>/dev/null \
      || fail "'$1/$part' cannot be written to; name a folder of your own, such as ~/.local"
  done
  if [ -L "$1/lib/earshot" ] || { [ -e "$1/lib/earshot" ] && [ ! -e "$1/lib/earshot/earshot-cli.jar" ]; }; then
    fail "'$1/lib/earshot' is there and is no installation of Earshot; move it away, or name another folder"
  fi
  if [ -e "$1/bin/earshot" ] && ! grep -qs '^# EARSHOT_JAVA_OPTS  ' "$1/bin/earshot"; then
    fail "'$1/bin/earshot' is there and is not Earshot's launcher; move it away, or name another folder"
  fi
}

# Unpacks the archive of a clone, or copies an installation, into the folder $1. The files get the present time, by
# which class archives of an earlier installation are known to be stale.
unpack() {
  if [ -z "$installed" ]; then
    tar -xzmof "${package:?}" -C "$1" --strip-components 1
  else
    (cd "$installed" && tar -cf - --exclude lib/earshot/cds bin/earshot bin/earshot.cmd lib/earshot share/doc/earshot \
      share/bash-completion/completions/earshot) | tar -xmof - -C "$1" \
      && [ -e "$1/bin/earshot" ] && [ -e "$1/lib/earshot/earshot-cli.jar" ] && [ -e "$1/share/doc/earshot" ]
  fi
}

# All is unpacked beside its place first, so that a full disk leaves the earlier installation as it was.
install_into() {
  stage=$(mktemp -d "$1/lib/.earshot.XXXXXX")
  # a copy of a read-only installation is read-only at first
  trap 'chmod -R u+w "$stage"; rm -rf "$stage"' EXIT
  trap 'exit 130' INT
  trap 'exit 143' TERM
  { unpack "$stage" && chmod -R u+w "$stage" && cp -R "$stage/share/." "$1/share"; } \
    || fail "Earshot could not be unpacked into '$1', see above; it takes 250 MB there"
  [ ! -e "$1/lib/earshot" ] || mv "$1/lib/earshot" "$stage/earlier" || fail "'$1/lib/earshot' cannot be replaced, see above"
  { mv "$stage/lib/earshot" "$1/lib/earshot" && mv -f "$stage"/bin/* "$1/bin"; } \
    || fail "Earshot could not be moved into '$1', see above; install it again"
  # the first start makes the class archive, which then serves those too who cannot write here
  version=$("$1/bin/earshot" --version) || exit 3
  printf 'INSTALLED %s as %s\n' "$version" "$1/bin/earshot"
  case :$PATH: in
    *:"$1/bin":*) ;;
    *) printf '  add %s to PATH to start it as earshot\n' "$1/bin" ;;
  esac
  printf '  the manual starts at %s\n' "$1/share/doc/earshot/README.md"
}

install_earshot() {
  case $#:${1:-} in
    1:-h | 1:--help) printf '%s\n' "$install_usage" && exit 0 ;;
    1:[!-]*) ;;
    *) fail 'install takes one folder, as in: earshot install ~/.local' ;;
  esac
  check_destination "$1"
  [ -n "$installed" ] || load build
  install_into "$(CDPATH='' cd -- "$1" && pwd)"
}
