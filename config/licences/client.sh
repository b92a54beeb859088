#!/bin/sh
# Registers a product at its licence server and reports its usage. Needs curl 7.55 or later.
#
#   client.sh STATE register URL AUTHORITY TOKEN_FILE PRODUCT [VERSION]
#   client.sh STATE report USED
#   client.sh STATE renew
#   client.sh STATE leave
#
# STATE is this installation's state file; exclude it from machine images. Run one call at a time.
# The answer is printed as JSON. Exit status: 0 done, 1 refused, 2 wrong usage, 3 no answer. After 3,
# keep working and call again later; an unanswered request is repeated and counted once.
set -eu
umask 077

usage() {
    sed -n '4,7s/^# *//p' "$0" >&2
    exit 2
}

[ $# -ge 2 ] || usage
state=$1
deed=$2
shift 2

get() {
    [ ! -f "$state" ] || sed -n "s/^$1=//p" "$state"
}

# put NAME=VALUE...: all or none, and on the disk before anything of it is sent.
put() {
    names=
    for pair in "$@"; do
        names="$names|${pair%%=*}"
    done
    { [ ! -f "$state" ] || grep -Ev "^(${names#|})=" "$state" || true; printf '%s\n' "$@"; } >"$state.new"
    sync "$state.new"
    mv "$state.new" "$state"
    sync "$(dirname "$state")"
}

word() {
    od -An -N"$1" -tx1 /dev/urandom | tr -d ' \n'
}

quoted() {
    printf '"%s"' "$(printf '%s' "$1" | tr -d '\000-\037' | sed 's/[\\"]/\\&/g')"
}

# once URL METHOD PATH FIELDS: sets answer and status. Secret and token go by curl's input, so that
# no list of processes shows them.
once() {
    body="{$4\"host\":$(quoted "$(uname -n)"),\"time\":\"$(date -u +%Y-%m-%dT%H:%M:%SZ)\"}"
    failure=0
    answer=$(printf 'header = "Authorization: Bearer %s"\ndata = %s\n' "$(get secret)" "$(quoted "$body")" |
        curl -sSg -K - --cacert "$(get authority)" --connect-timeout 3 --max-time 5 -X "$2" \
            -H 'Content-Type: application/json' -w '\n%{http_code}' \
            "$1/v1/registrations/$(get identity)$3" 2>&1) || failure=$?
    status=$(printf '%s\n' "$answer" | tail -n 1)
    answer=$(printf '%s\n' "$answer" | sed '$d')
    [ "$failure" = 0 ] || status=000
}

# call METHOD PATH FIELDS: the same request until it is answered.
call() {
    [ -n "$(get url)" ] || { echo "$state: the product has not registered" >&2; exit 2; }
    attempt=0
    deadline=$(($(date +%s) + 40))
    while once "$(get url)" "$@"; [ "$status" != 200 ]; do
        attempt=$((attempt + 1))
        case $status.$failure in
            4*) printf '%s\n' "$answer" >&2; exit 1 ;;
            *.60 | *.51 | *.77)
                printf '%s\nLook at the address, the authority, and the clock of this host.\n' "$answer" >&2
                exit 3
                ;;
        esac
        [ "$attempt" -lt 25 ] || [ "$(date +%s)" -lt "$deadline" ] ||
            { printf 'no answer: %s\n' "$answer" >&2; exit 3; }
        # Random jitter, so that products do not all retry at once.
        sleep "0.$((0x$(word 1) % 9 + 1))"
    done
}

# Prints the answer, and takes a new address of the server once it has answered there.
follow() {
    printf '%s\n' "$answer"
    told=$(printf '%s' "$answer" | sed -n 's|.*[{,]"url":"\(https://[^"]*\)".*|\1|p')
    [ "$told" != "$(get url)" ] || return 0
    once "$told" POST /renewal ""
    if [ "$status" = 200 ]; then
        put "url=$told"
    else
        echo "the licence server wants to be called at $told, where it does not answer" >&2
    fi
}

send_report() {
    call PUT "/reports/$(get number)" "\"mark\":\"$(get mark)\",\"used\":$(get used),"
    put mark=
}

case $deed.$# in
    register.4 | register.5)
        token=$(tr -cd 'A-Za-z0-9_' <"$3")
        [ -n "$(get identity)" ] || put "identity=$(word 16)" "secret=$(word 24)" number=0
        put "authority=$(realpath "$2")"
        # The same address as ever does not undo a change of name that the product has followed.
        [ "$(get given)" = "${1%/}" ] || put "given=${1%/}" "url=${1%/}"
        call PUT "" "\"token\":\"$token\",\"product\":$(quoted "$4"),\"version\":$(quoted "${5:-}"),"
        follow
        ;;
    report.1)
        printf '%s\n' "$1" | grep -Eqx '0|[1-9][0-9]{0,5}|1000000' || usage
        [ -n "$(get url)" ] || usage
        [ -z "$(get mark)" ] || send_report
        put "number=$(($(get number) + 1))" "mark=$(word 12)" "used=$1"
        send_report
        follow
        ;;
    renew.0)
        call POST /renewal ""
        follow
        ;;
    leave.0)
        call DELETE "" "\"number\":$(get number),\"mark\":\"$(get mark)\","
        rm "$state"
        printf '%s\n' "$answer"
        ;;
    *) usage ;;
esac
