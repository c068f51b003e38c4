using System.ComponentModel;
using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Runtime.InteropServices;
using System.Security.Cryptography.X509Certificates;
using ActorDist.Testbed.Processes;
using Microsoft.Win32.SafeHandles;

namespace ActorDist.SystemTests.Kubernetes;

/// <summary>A network namespace for each pod, joined by a bridge in a hub namespace. It has no route to any other network.</summary>
internal sealed class PodNetwork : IAsyncDisposable
{
    public const string HubAddress = Prefix + "254";

    private const string Prefix = "10.78.0.";
    private const int NetworkNamespaceType = 0x40000000;

    private readonly string _hub = $"actordist-{Environment.ProcessId}-{Guid.NewGuid():N}";
    private int _lastNumber;

    private PodNetwork()
    {
    }

    /// <summary>The words before a command that runs in the hub.</summary>
    public string[] InHub => ["ip", "netns", "exec", _hub];

    /// <exception cref="ClusterException">This process may not create namespaces.</exception>
    public static async Task<PodNetwork> CreateAsync()
    {
        var network = new PodNetwork();
        await IpAsync($"netns add {network._hub}");
        try
        {
            await IpAsync($"-n {network._hub} link set lo up");
            await IpAsync($"-n {network._hub} link add pods address 02:00:00:00:00:fe up type bridge");
            await IpAsync($"-n {network._hub} addr add {HubAddress}/24 dev pods");
            return network;
        }
        catch (ClusterException)
        {
            await network.DisposeAsync();
            throw;
        }
    }

    /// <summary>Creates a namespace with an address that no pod has had.</summary>
    public async Task<Sandbox> AddAsync()
    {
        var number = Interlocked.Increment(ref _lastNumber);
        var sandbox = new Sandbox($"{_hub}-{number}", $"pod{number}", $"{Prefix}{number}");
        await IpAsync($"netns add {sandbox.Namespace}");
        await IpAsync($"-n {_hub} link add {sandbox.Link} master pods up type veth peer name eth0 netns {sandbox.Namespace}");
        await IpAsync($"-n {sandbox.Namespace} addr add {sandbox.Address}/24 dev eth0");
        await IpAsync($"-n {sandbox.Namespace} link set eth0 up");
        await IpAsync($"-n {sandbox.Namespace} link set lo up");
        return sandbox;
    }

    /// <summary>Silences the address, even if a process still runs there.</summary>
    public async Task RemoveAsync(Sandbox sandbox)
    {
        await IpAsync($"-n {_hub} link del {sandbox.Link}");
        await IpAsync($"netns del {sandbox.Namespace}");
    }

    /// <summary>Creates a client in the hub. URLs must have IP addresses. The certificate must match the Host header.</summary>
    /// <param name="authority">The trusted CAs as a PEM file, or null to accept every certificate, as the kubelet does.</param>
    public HttpClient CreateClient(string? authority)
    {
        var handler = new SocketsHttpHandler { UseProxy = false, ConnectCallback = ConnectAsync };
        if (authority is null)
        {
            handler.SslOptions.RemoteCertificateValidationCallback = (_, _, _, errors) =>
                !errors.HasFlag(SslPolicyErrors.RemoteCertificateNotAvailable);
        }
        else
        {
            var policy = new X509ChainPolicy { TrustMode = X509ChainTrustMode.CustomRootTrust };
            policy.RevocationMode = X509RevocationMode.NoCheck;
            policy.CustomTrustStore.ImportFromPemFile(authority);
            handler.SslOptions.CertificateChainPolicy = policy;
        }

        return new HttpClient(handler) { Timeout = Timeout.InfiniteTimeSpan };
    }

    public async ValueTask DisposeAsync() => await IpAsync($"netns del {_hub}");

    private static Task<string> IpAsync(string arguments) => Tool.RunAsync(CancellationToken.None, ["ip", .. arguments.Split(' ')]);

    [DllImport("libc", EntryPoint = "setns", SetLastError = true)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int EnterNamespace(SafeFileHandle file, int type);

    private async ValueTask<Stream> ConnectAsync(SocketsHttpConnectionContext context, CancellationToken cancellation)
    {
        var socket = await CreateSocketAsync();
        try
        {
            await socket.ConnectAsync(IPAddress.Parse(context.DnsEndPoint.Host), context.DnsEndPoint.Port, cancellation);
            return new NetworkStream(socket, ownsSocket: true);
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    }

    /// <summary>A socket stays in the namespace of the thread that created it. That thread ends at once, and is never reused.</summary>
    private Task<Socket> CreateSocketAsync()
    {
        var created = new TaskCompletionSource<Socket>(TaskCreationOptions.RunContinuationsAsynchronously);
        new Thread(() =>
        {
            try
            {
                using var hub = File.OpenHandle($"/run/netns/{_hub}");
                if (EnterNamespace(hub, NetworkNamespaceType) != 0)
                    throw new Win32Exception(Marshal.GetLastPInvokeError());
                created.SetResult(new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp) { NoDelay = true });
            }
            catch (Exception e) when (e is IOException or Win32Exception)
            {
                created.SetException(e);
            }
        }).Start();
        return created.Task;
    }
}

/// <summary>A pod's network namespace, its link to the bridge, and its IP address.</summary>
internal sealed record Sandbox(string Namespace, string Link, string Address);
