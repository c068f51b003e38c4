using System.Collections.Concurrent;
using System.Globalization;
using ActorDist.Lab.Cloud.Servers;

namespace ActorDist.Course.Experiments.Scaling;

/// <summary>Sends web requests to a load balancer, without retries. A response counts only if it arrives completely.</summary>
internal sealed class WebTraffic(Uri balancer) : IAsyncDisposable
{
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(20);
    private static readonly TimeSpan RequestTimeout = TimeSpan.FromSeconds(50);

    private readonly HttpClient _http = new(new SocketsHttpHandler { UseProxy = false }) { BaseAddress = balancer };
    private readonly ConcurrentDictionary<int, int> _answers = new();
    private readonly ConcurrentQueue<string> _failures = new();
    private readonly List<Task> _clients = [];
    private volatile bool _isStopped;

    /// <summary>The number of complete responses by the server's pid.</summary>
    public IReadOnlyDictionary<int, int> Answers => _answers;

    public IReadOnlyCollection<string> Failures => _failures;

    /// <summary>Starts a client that sends short requests until the traffic stops.</summary>
    public void Start(CancellationToken cancellation) => _clients.Add(RepeatAsync(cancellation));

    /// <summary>Starts a slow download. Returns the server's pid once it begins to answer, or null if the request failed.</summary>
    public async Task<int?> DownloadAsync(int seconds, CancellationToken cancellation)
    {
        var begun = new TaskCompletionSource<int?>(TaskCreationOptions.RunContinuationsAsynchronously);
        _clients.Add(SendAsync($"?hold={seconds}s", begun, cancellation));
        return await begun.Task;
    }

    /// <summary>Stops sending, and waits for the open requests.</summary>
    public Task StopAsync()
    {
        _isStopped = true;
        return Task.WhenAll(_clients);
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        using (_http)
            await StopAsync();
    }

    private async Task RepeatAsync(CancellationToken cancellation)
    {
        while (!_isStopped)
        {
            await SendAsync("/", begun: null, cancellation);
            await Task.Delay(Pause, cancellation);
        }
    }

    private async Task SendAsync(string path, TaskCompletionSource<int?>? begun, CancellationToken cancellation)
    {
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        timeout.CancelAfter(RequestTimeout);
        try
        {
            using var reply = await _http.GetAsync(path, HttpCompletionOption.ResponseHeadersRead, timeout.Token);
            reply.EnsureSuccessStatusCode();
            var pid = int.Parse(reply.Headers.GetValues(WebServerCommand.PidHeader).Single(), CultureInfo.InvariantCulture);
            begun?.SetResult(pid);
            await reply.Content.LoadIntoBufferAsync(timeout.Token);
            _answers.AddOrUpdate(pid, 1, (_, count) => count + 1);
        }
        catch (Exception e) when (e is HttpRequestException or OperationCanceledException && !cancellation.IsCancellationRequested)
        {
            _failures.Enqueue($"GET {path}: {e.GetBaseException().Message}");
        }
        finally
        {
            begun?.TrySetResult(null);
        }
    }
}
