# The application of the fault campaign. It keeps each note in a file, synced before the answer.
# A request is one line. Each answer ends with a line that has the name of the host.
#   put NUMBER TEXT | list | delete-below NUMBER | wait | host
use strict;
use warnings;
use IO::Socket::INET;

chdir $ENV{STATE_DIRECTORY} or die "no state directory: $!";
my $host = `uname -n`;

sub put {
    my ($number, $text) = @_;
    open my $file, '>', "$number.new" or die $!;
    print $file $text;
    $file->flush && $file->sync && rename "$number.new", $number or die $!;
    open my $directory, '<', '.' or die $!;
    $directory->sync or die $!;
}

sub list {
    my ($client) = @_;
    for my $number (grep { /^\d+$/ } glob '*') {
        open my $file, '<', $number or die $!;
        print $client "$number ", <$file>, "\n";
    }
}

sub serve {
    my ($client) = @_;
    while (my $request = <$client>) {
        if ($request =~ /^put (\d+) (.*)/) {
            put($1, $2);
        } elsif ($request eq "list\n") {
            list($client);
        } elsif (my ($first) = $request =~ /^delete-below (\d+)/) {
            unlink grep { /^(\d+)/ && $1 < $first } glob '*';
        } elsif ($request eq "wait\n") {
            sleep 1;
        }
        print $client $host;
    }
}

my $server = IO::Socket::INET->new(LocalPort => $ARGV[0], Listen => 64, ReuseAddr => 1) or die $!;
$SIG{CHLD} = 'IGNORE';
while (1) {
    my $client = $server->accept or next;
    next if fork // die $!;
    close $server;
    serve($client);
    exit;
}
