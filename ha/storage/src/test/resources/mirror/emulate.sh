#!/bin/sh
# Runs a command on an emulated host with 900 MB, no swap, and an empty disk at /mnt.
# Its root is this machine's, read-only.
#   emulate.sh UNPACKED-KERNEL-PACKAGE WORK-DIRECTORY COMMAND
set -eu
kernel=$1
cd "$2"
mkdir -p initial/bin initial/host
cp "$(command -v busybox)" initial/bin
modules='virtio_ring virtio virtio_pci_legacy_dev virtio_pci_modern_dev virtio_pci virtio_blk netfs fscache 9pnet'
modules="$modules 9pnet_virtio 9p crc16 crc32c_generic mbcache jbd2 ext4 loop fuse"
for module in $modules; do
    find "$kernel" -name "$module.ko" -exec cp {} initial \;
done
echo "$3" >initial/command
cat >initial/init <<END
#!/bin/busybox sh
/bin/busybox --install -s /bin
for module in $modules; do insmod /\$module.ko; done
mount -t 9p -o trans=virtio,ro,cache=loose,msize=262144 host /host
mount -t proc proc /host/proc
mount -t sysfs sys /host/sys
mount -t devtmpfs dev /host/dev
mount -t tmpfs run /host/run
mount -t ext4 /host/dev/vda /host/mnt
mkdir /host/mnt/tmp
ip link set lo up
echo -1000 >/host/proc/self/oom_score_adj
PATH=/usr/sbin:/usr/bin JAVA_TOOL_OPTIONS=-Djava.io.tmpdir=/mnt/tmp /bin/chroot /host /bin/sh -c "\$(cat /command)"
/bin/cat /host/mnt/*/data/logs/app/mirror.log
/bin/dmesg | /bin/grep -iE "loop|fuse|blocked" | /bin/tail
/bin/poweroff -f
END
chmod +x initial/init
(cd initial && find . | busybox cpio -o -H newc) >initial.cpio
truncate -s 8G disk
mke2fs -qt ext4 disk
exec qemu-system-x86_64 -accel tcg -cpu max -smp 2 -m 900 -nographic -no-reboot -nic none \
    -kernel "$kernel"/boot/vmlinuz-* -initrd initial.cpio -append 'console=ttyS0 loglevel=3 panic=1' \
    -drive file=disk,format=raw,if=virtio,cache=unsafe \
    -virtfs local,path=/,mount_tag=host,security_model=none,readonly=on,multidevs=remap </dev/null
