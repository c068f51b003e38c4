using System.Collections.Concurrent;
using System.Diagnostics;

namespace ActorDist.SystemTests.Clients;

/// <summary>Counts what this process hands to .NET's HTTP stack, without relying on the client's own bookkeeping.</summary>
internal sealed class SentRequests : IObserver<DiagnosticListener>, IObserver<KeyValuePair<string, object?>>, IDisposable
{
    private readonly ConcurrentQueue<Uri> _hedges = [];
    private readonly IDisposable _listeners;
    private IDisposable? _requests;
    private int _writes;
    private int _probes;

    public SentRequests() => _listeners = DiagnosticListener.AllListeners.Subscribe(this);

    /// <summary>First attempts, retries and hedges.</summary>
    public int Writes => _writes;

    public IReadOnlyCollection<Uri> Hedges => _hedges;

    public int Probes => _probes;

    public void OnNext(DiagnosticListener value)
    {
        if (value.Name is "HttpHandlerDiagnosticListener")
            _requests = value.Subscribe(this);
    }

    public void OnNext(KeyValuePair<string, object?> value)
    {
        if (value is not { Key: "System.Net.Http.Request", Value: { } payload })
            return;

        var request = (HttpRequestMessage)payload.GetType().GetProperty("Request")!.GetValue(payload)!;
        if (request.Method == HttpMethod.Put)
            Interlocked.Increment(ref _writes);
        if (request.Headers.Contains("Hedged-Attempt"))
            _hedges.Enqueue(request.RequestUri!);
        if (request.RequestUri!.AbsolutePath is "/alive")
            Interlocked.Increment(ref _probes);
    }

    public void OnCompleted() => _requests?.Dispose();

    public void OnError(Exception error) => throw error;

    public void Dispose()
    {
        _requests?.Dispose();
        _listeners.Dispose();
    }
}
