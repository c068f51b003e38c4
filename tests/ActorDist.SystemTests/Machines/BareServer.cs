using System.Runtime.InteropServices;

namespace ActorDist.SystemTests.Machines;

/// <summary>
/// A machine without .NET whose /etc, /opt, /var/lib and /usr/local/bin are temporary folders, mounted in a private mount namespace.
/// Its account <c>actordist</c> has the ID of <c>nobody</c>.
/// </summary>
internal sealed class BareServer(string home, string name, MachineNetwork network)
{
    public const string ServiceUser = "65534";

    private static readonly string Dotnet = Path.GetFullPath(Path.Combine(RuntimeEnvironment.GetRuntimeDirectory(), "../.."));

    /// <summary>The folder that holds its files.</summary>
    public string Root { get; } = Path.Combine(home, "servers", MachineNetwork.HostOf(name));

    /// <summary>The command that runs shell lines as root. The strict umask shows any file that the service could not read.</summary>
    public string[] Shell(params IEnumerable<string> lines) => [.. network.On(name), "bash", "-ec", $$"""
        cd '{{Root}}'
        mount -n -t tmpfs none '{{Dotnet}}'
        for folder in opt var/lib usr/local/bin etc; do mount -n --bind $folder /$folder; done
        cd '{{(name is MachineNetwork.Desk ? home : "root")}}'
        export PATH=/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
        umask 077
        sudo() { "$@"; }
        scp() { to=${!#}; to=${to#root@}; path=${to#*:}; cp "${@:1:$#-1}" "{{home}}/servers/${to%:*}/${path:-root}"; }
        {{string.Join('\n', lines)}}
        """];

    /// <summary>The command that starts the installed unit's program as its user, with programs and configuration read-only.</summary>
    public string[] Service() => Shell("""
        unit() { sed -n "s/^$1=//p" /etc/systemd/system/actordist.service; }
        for folder in /etc /opt; do mount -n -o remount,bind,ro $folder; done
        cd /
        exec env -i setpriv --reuid $(unit User) --regid $(unit User) --clear-groups --no-new-privs --bounding-set -all $(unit ExecStart)
        """);

    public Task CreateAsync(CancellationToken cancellation) => network.RunAsync(name, cancellation, "bash", "-ec", $$"""
        umask 022
        mkdir -p '{{Root}}'/{etc,opt,var/lib,usr/local/bin,root}
        cd '{{Root}}/etc'
        cp /etc/hosts /etc/ld.so.cache .
        printf 'root:x:0:0::/root:\nactordist:x:{{ServiceUser}}:{{ServiceUser}}::/var/lib/actordist:\n' >passwd
        printf 'root:x:0:\nactordist:x:{{ServiceUser}}:\n' >group
        echo 'hosts: files' >nsswitch.conf
        """);
}
