# The lab's service: answers every HTTP request with the name of the node that it runs on.
# usage: perl doorman.pl PORT [IPV4-ADDRESS], at all addresses if none is given. In perl because
# that is part of every Debian, and with one module
# only, so that what a client waits for is the move and not the service.
use strict;
use Socket qw(AF_INET6 SOCK_STREAM SOL_SOCKET SO_REUSEADDR IN6ADDR_ANY pack_sockaddr_in6);

# Linux's own numbers: POSIX, Errno and IO take longer to load than all of the rest.
my ($IPV6, $V6ONLY, $SETFL, $NONBLOCK, $EAGAIN) = (41, 26, 4, 2048, 11);
my $port = shift;
my $address = @ARGV ? "\0" x 10 . "\xff\xff" . pack('C4', split /\./, shift) : IN6ADDR_ANY;
my $node = $ENV{UNDERSTUDY_NODE} // 'nobody';
# IPv6's wildcard takes IPv4 too.
socket(my $door, AF_INET6, SOCK_STREAM, 0) or die "socket: $!";
setsockopt($door, SOL_SOCKET, SO_REUSEADDR, 1);
setsockopt($door, $IPV6, $V6ONLY, 0);
bind($door, pack_sockaddr_in6($port, $address)) or die "bind: $!";
listen($door, 1024) or die "listen: $!";
fcntl($door, $SETFL, $NONBLOCK);

my (%guests, %since);
my $watched = '';
vec($watched, fileno($door), 1) = 1;
my $body = "$node\n";
my $answer = "HTTP/1.0 200 OK\r\nContent-Type: text/plain\r\nContent-Length: "
    . length($body) . "\r\nConnection: close\r\n\r\n$body";

sub leave {
    my $number = shift;
    vec($watched, $number, 1) = 0;
    delete $since{$number};
    close delete $guests{$number};
}

while (1) {
    select(my $ready = $watched, undef, undef, 1);
    if (vec($ready, fileno($door), 1)) {
        while (accept(my $guest, $door)) {
            fcntl($guest, $SETFL, $NONBLOCK);
            my $number = fileno($guest);
            vec($watched, $number, 1) = 1;
            $guests{$number} = $guest;
            $since{$number} = time;
        }
    }
    for my $number (keys %guests) {
        if (vec($ready, $number, 1)) {
            my $got = sysread($guests{$number}, my $request, 4096);
            syswrite($guests{$number}, $answer) if $got;
            leave($number) if defined $got or $! != $EAGAIN;
        }
        # Guests that say nothing, as the network took their words.
        elsif (time - $since{$number} >= 3) {
            leave($number);
        }
    }
}
