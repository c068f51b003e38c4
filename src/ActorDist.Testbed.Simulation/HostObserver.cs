using System.Diagnostics;
using Microsoft.Extensions.Hosting;

namespace ActorDist.Testbed.Simulation;

/// <summary>Reports each host that is built, through the diagnostic event that WebApplicationFactory also relies on.</summary>
internal sealed class HostObserver(Action<IHost> built) : IObserver<DiagnosticListener>, IObserver<KeyValuePair<string, object?>>
{
    public void OnNext(DiagnosticListener value)
    {
        if (value.Name is "Microsoft.Extensions.Hosting")
            value.Subscribe(this);
    }

    public void OnNext(KeyValuePair<string, object?> value)
    {
        if (value is ("HostBuilt", IHost host))
            built(host);
    }

    public void OnCompleted()
    {
    }

    public void OnError(Exception error) => throw error;
}
