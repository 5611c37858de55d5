#!/bin/sh
# Mounts a machine's disk and starts systemd. This is process 1 of the machine's new namespaces.
# Usage: boot.sh NAME BASE DISK
set -eu
base=$2 disk=$3
hostname "$1"

# A power cut here keeps unsynced writes anyway, so `volatile` only spares the host's disk.
rm -rf "$disk/work"
mkdir -p "$disk/work" "$disk/root"
mount -t overlay overlay -o "volatile,lowerdir=$base,upperdir=$disk/upper,workdir=$disk/work" "$disk/root"
cd "$disk/root"
# overlayfs does not nest.
mount --bind "$disk/containerd" var/lib/containerd
mount --bind "$disk/kubelet" var/lib/kubelet
mount -t tmpfs -o mode=755 tmpfs run

# Only the machine's own network sysctls are writable. The three global ones that the kubelet sets are private files.
mount -t proc proc proc
mount --bind proc/sys proc/sys
mount --bind proc/sys/net proc/sys/net
mount -o remount,bind,ro proc/sys
[ ! -e proc/sysrq-trigger ] || mount -o bind,ro /dev/null proc/sysrq-trigger
for setting in vm/overcommit_memory=1 kernel/panic=10 kernel/panic_on_oops=1 \
  "kernel/random/boot_id=$(cat /proc/sys/kernel/random/uuid)"; do
  file=$(mktemp -p run)
  echo "${setting#*=}" >"$file"
  chmod 644 "$file"
  mount --bind "$file" "proc/sys/${setting%=*}"
done

# In a cgroup namespace, each new mount shows only the machine's own cgroup.
mount -t sysfs -o ro sysfs sys
[ -e /sys/fs/cgroup/cgroup.controllers ] || mount -t tmpfs -o mode=755 tmpfs sys/fs/cgroup
findmnt --raw --noheadings --types cgroup,cgroup2 --output TARGET,FSTYPE,FS-OPTIONS | grep '^/sys/fs/cgroup' |
  while read -r target type options; do
    mkdir -p ".$target"
    mount -t "$type" -o "$(echo "$options" | sed 's/,release_agent=[^,]*//')" "$type" ".$target"
  done
find /sys/fs/cgroup -maxdepth 1 -type l -exec cp -P -t sys/fs/cgroup {} +

mount -t tmpfs -o mode=755 tmpfs dev
mkdir dev/pts dev/shm
cp -a /dev/null /dev/zero /dev/full /dev/random /dev/urandom /dev/tty dev/
cp -a /dev/null dev/kmsg
touch dev/console
mount -t devpts -o newinstance,ptmxmode=666 devpts dev/pts
ln -s pts/ptmx dev/ptmx

mkdir -p .host
pivot_root . .host
umount -l /.host
mount --make-rshared /
exec env -i container=other setpriv --bounding-set -sys_time,-sys_module,-sys_rawio,-syslog,-mac_admin /lib/systemd/systemd
