using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using System.Runtime.InteropServices;
using ActorDist.Cluster.Membership.Evidence;
using Xunit;

namespace ActorDist.Cluster.Tests.Membership;

/// <summary>
/// Tests refused connections in a private network namespace. One thread enters it, and the processes that it starts inherit it.
/// </summary>
public sealed class RefusalsSpec
{
    private const int NewNetwork = 0x40000000;
    private const int Closed = 5001;
    private const int Rejected = 5002;

    [Fact]
    [FullTier]
    public async Task Should_tell_a_port_without_a_process_from_a_firewall()
    {
        Assert.SkipUnless(Environment.IsPrivilegedProcess && File.Exists("/usr/sbin/iptables"), "a network of its own takes root, ip and iptables");
        var looked = new TaskCompletionSource<string?>(TaskCreationOptions.RunContinuationsAsynchronously);
        new Thread(() =>
        {
            try
            {
                looked.SetResult(LookApart());
            }
            catch (Exception e)
            {
                looked.SetException(e);
            }
        })
        { IsBackground = true }.Start();
        if (await looked.Task.WaitAsync(TimeSpan.FromSeconds(20), TestContext.Current.CancellationToken) is { } reason)
            Assert.Skip(reason);
    }

    /// <returns>The reason to skip the test on this machine, or null if it ran.</returns>
    private static string? LookApart()
    {
        if (Unshare(NewNetwork) != 0)
            return "this machine does not allow a new network namespace";
        Run("ip", "link", "set", "lo", "up");
        Run("iptables", "-A", "INPUT", "-p", "tcp", "--dport", $"{Rejected}", "-j", "REJECT");
        Assert.True(IsRefusedByTcp(Closed));
        Assert.False(IsRefusedByTcp(Rejected));
        return null;
    }

    private static bool IsRefusedByTcp(int port)
    {
        using var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        var refused = Assert.Throws<SocketException>(() => socket.ConnectAsync(IPAddress.Loopback, port).GetAwaiter().GetResult());
        Assert.Equal(SocketError.ConnectionRefused, refused.SocketErrorCode);
        return Refusals.IsByTcp(socket);
    }

    private static void Run(string command, params string[] arguments)
    {
        using var process = Process.Start(command, arguments);
        process.WaitForExit();
        Assert.Equal(0, process.ExitCode);
    }

    [DllImport("libc", EntryPoint = "unshare")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int Unshare(int what);
}
