# shellcheck shell=bash
# Starts a temporary PostgreSQL server for psql, and creates the folder $work. Both are deleted when the script ends.
server=$(printf '%s\n' /usr/lib/postgresql/*/bin | sort -V | tail -n 1)

# PostgreSQL refuses to run as root.
as_postgres() { if [ "$(id -u)" = 0 ]; then (cd / && runuser -u postgres -- "$@"); else "$@"; fi; }
base=$(as_postgres mktemp -d)
work=$(mktemp -d)
clean() {
    as_postgres "$server/pg_ctl" -D "$base/data" -m immediate -w stop >/dev/null 2>&1 || true
    rm -rf "$base" "$work"
}
trap clean EXIT
as_postgres "$server/initdb" -D "$base/data" -U esep -A trust -E UTF8 --locale C >/dev/null
as_postgres "$server/pg_ctl" -D "$base/data" -l "$base/log" -o "-k $base -c listen_addresses=" -w start >/dev/null
export PGHOST=$base PGUSER=esep PGDATABASE=postgres
