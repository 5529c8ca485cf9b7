# shellcheck shell=bash
# The machines of ops/ansible/trial: containers that boot one Debian tree, each with its own changes to it, and a bridge
# between them. Sourced inside the trial's own namespaces for network and mounts, with $work and $tree set.
: "${work:?}" "${tree:?}"

declare -A address=([centre-1]=10.0.0.1 [centre-2]=10.0.0.2 [centre-3]=10.0.0.3 [kz-75-1]=10.0.75.1
    [kz-75-2]=10.0.75.2 [kz-71-1]=10.0.71.1 [centre-4]=10.0.0.4)
containers=()
groups=()

on() { ssh -F "$work/ssh.conf" "${address[$1]}" "${@:2}"; } # NODE COMMAND…

make_network() {
    # Names of namespaces and locks of containers then stay inside the trial.
    mount -t tmpfs run /run
    ip link set lo up
    ip link add name centre type bridge
    ip address add 10.0.255.254/16 dev centre
    ip link set centre up
    ssh-keygen -q -t ed25519 -N '' -f "$work/key"
    echo "* $(cat "$tree/etc/ssh/ssh_host_ed25519_key.pub")" >"$work/hosts"
    cat >"$work/ssh.conf" <<END
User root
IdentityFile $work/key
IdentitiesOnly yes
IdentityAgent none
UserKnownHostsFile $work/hosts
BatchMode yes
ControlMaster auto
ControlPath /run/ssh-%h
ControlPersist 60
# Ends a shared connection after the link to its machine was cut.
ServerAliveInterval 10
END
}

# Makes a control group for a container below that of the trial, and prints its folders. Two systemds in one group
# would stop each other's services.
make_groups() { # NODE
    local kind folder options line
    while read -r _ folder kind options _; do
        case $kind,$options in
        cgroup2,*) line=$(sed -n 's/^0:://p' /proc/self/cgroup) ;;
        cgroup,*name=systemd*) line=$(sed -n 's/^[0-9]*:name=systemd://p' /proc/self/cgroup) ;;
        *) continue ;;
        esac
        mkdir "$folder$line/esep-trial-$$-$1"
        echo "$folder$line/esep-trial-$$-$1"
    done </proc/mounts
}

boot() { # NODE
    local machine=$work/machines/$1 own
    mkdir -p "$machine"/{changes,work,"$1"}
    mount -t overlay tree -o "lowerdir=$tree,upperdir=$machine/changes,workdir=$machine/work" "$machine/$1"
    install -D -m 600 "$work/key.pub" "$machine/$1/root/.ssh/authorized_keys"
    # The machines reach no mirror, as in a region without the internet.
    : >"$machine/$1/etc/apt/sources.list"
    : >"$machine/$1/etc/resolv.conf"
    ip netns add "$1"
    ip link add name "$1" type veth peer name eth0 netns "$1"
    ip link set "$1" master centre up
    ip -n "$1" address add "${address[$1]}/16" dev eth0
    ip -n "$1" link set eth0 up
    mapfile -t own < <(make_groups "$1")
    groups+=("${own[@]}")
    (
        for group in "${own[@]}"; do echo "$BASHPID" >"$group/cgroup.procs"; done
        exec systemd-nspawn --quiet --boot --directory="$machine/$1" --network-namespace-path="/run/netns/$1" \
            --console=pipe --capability=CAP_SYS_RESOURCE --register=no --keep-unit --resolv-conf=off \
            --link-journal=no
    ) </dev/null >"$machine/console" 2>&1 &
    containers+=($!)
}

halt_all() {
    kill "${containers[@]}" 2>/dev/null || true
    wait "${containers[@]}" 2>/dev/null || true
    if [ ${#groups[@]} -gt 0 ]; then find "${groups[@]}" -depth -type d -exec rmdir {} + || true; fi
}
