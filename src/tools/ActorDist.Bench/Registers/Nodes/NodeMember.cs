using ActorDist.Harness.Processes;
using ActorDist.Testbed.Processes;

namespace ActorDist.Bench.Registers.Nodes;

/// <summary>One of our nodes.</summary>
internal sealed class NodeMember(NodeProcess node, ClusterControl control) : ISystemMember, IDisposable
{
    private readonly NodeRegisterEndpoint _endpoint = new(node.Spec.Http);

    public string Name => node.Name;

    public int Pid => node.Identity?.Pid ?? throw new ClusterException($"{Name} was not started.");

    public string DataFolder => node.DataFolder;

    public Uri Address => node.Spec.Http;

    public IRegisterEndpoint Endpoint => _endpoint;

    public Task<double?> CountOperationsAsync(CancellationToken cancellation) => _endpoint.CountOperationsAsync(cancellation);

    public Task KillAsync(CancellationToken cancellation) => node.KillAsync(cancellation);

    public async Task RestartAsync(IProgress<string> progress, CancellationToken cancellation)
    {
        await control.StartAsync(Name, progress, cancellation);
        await WaitForWriteAsync(cancellation);
    }

    public Task WaitForWriteAsync(CancellationToken cancellation) => FirstWrite.WaitAsync(Name, _endpoint, node.ConsoleLog, cancellation);

    public void Dispose() => _endpoint.Dispose();
}
