using System.Collections.Concurrent;
using System.Net;
using System.Net.Http.Headers;
using Xunit;

namespace ActorDist.SystemTests.Kubernetes;

/// <summary>
/// A client of the service <c>actordist-http</c>. It writes registers and sends scaling requests through the ready pods in turn, and
/// retries each until it is acknowledged. While it runs, every deleted pod must pass the <see cref="MajorityCheck"/>.
/// </summary>
internal sealed class ServiceTraffic : IAsyncDisposable
{
    private const string Service = "actordist-http.default.svc";
    private const int MaxRounds = 20_000;

    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(200);
    private static readonly TimeSpan RequestTimeout = TimeSpan.FromSeconds(5);

    private readonly CancellationTokenSource _stop = new();
    private readonly ConcurrentQueue<string> _outages = new();
    private readonly Kubelet _kubelet;
    private readonly HttpClient _http;
    private readonly Task _sending;
    private volatile int _acknowledged;
    private volatile string _lastFailure = "none";
    private int _turn;

    public ServiceTraffic(Kubelet kubelet, HttpClient http, string token)
    {
        _kubelet = kubelet;
        _http = http;
        Token = token;
        kubelet.BeforeSignal = new MajorityCheck(kubelet, this).RunAsync;
        _sending = SendAllAsync();
    }

    public string Token { get; set; }

    /// <summary>The register that was acknowledged last.</summary>
    public string LastKey => $"key-{_acknowledged}";

    /// <summary>Waits until more rounds are acknowledged. Each takes at least 0.2 s.</summary>
    public Task ProgressAsync(int rounds = 5)
    {
        var target = _acknowledged + rounds;
        return Eventually.HoldsAsync(
            () => _acknowledged >= target,
            () => $"requests are acknowledged. Last failure: {_lastFailure}\n{_kubelet}",
            KubernetesTest.Patience);
    }

    /// <summary>Ends the traffic. The service must always have had a backend, and every acknowledged request must be there.</summary>
    public async Task VerifyAsync()
    {
        await ProgressAsync();
        await _stop.CancelAsync();
        await _sending;
        _kubelet.BeforeSignal = null;
        Assert.True(_outages.IsEmpty, $"The service had no backend:\n{_outages.FirstOrDefault()}");

        using var bound = CancellationTokenSource.CreateLinkedTokenSource(TestContext.Current.CancellationToken);
        bound.CancelAfter(KubernetesTest.Patience);
        for (var round = 1; round <= _acknowledged; round++)
        {
            var register = await RetryAsync($"/v1/registers/key-{round}", body: null, bound.Token);
            var request = await RetryAsync($"/v1/requests/request-{round}", body: null, bound.Token);
            Assert.Equal((round, $"value-{round}", HttpStatusCode.OK), (round, register.Body, request.Status));
        }
    }

    /// <summary>Sends a GET, or a PUT if there is a body. The pod's certificate must be valid for the host.</summary>
    public async Task<(HttpStatusCode Status, string Body)> SendAsync(
        Pod pod, string path, string? body = null, string host = Service, string? token = null, TimeSpan? timeout = null)
    {
        var method = body is null ? HttpMethod.Get : HttpMethod.Put;
        using var request = new HttpRequestMessage(method, $"https://{pod.Sandbox.Address}:8081{path}");
        request.Headers.Host = host;
        request.Headers.Authorization = new AuthenticationHeaderValue("Bearer", token ?? Token);
        request.Content = body is null ? null : new StringContent(body);
        using var bound = new CancellationTokenSource(timeout ?? RequestTimeout);
        try
        {
            using var response = await _http.SendAsync(request, bound.Token);
            return (response.StatusCode, await response.Content.ReadAsStringAsync(bound.Token));
        }
        catch (Exception e) when (e is HttpRequestException or OperationCanceledException)
        {
            return (HttpStatusCode.BadGateway, e.GetBaseException().Message);
        }
    }

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await _sending;
        _stop.Dispose();
        _http.Dispose();
    }

    private async Task SendAllAsync()
    {
        try
        {
            for (var round = 1; round <= MaxRounds; round++)
            {
                var change = round % 2 == 1 ? 1 : -1;
                await RetryAsync($"/v1/registers/key-{round}", $"value-{round}", _stop.Token);
                await RetryAsync($"/v1/requests/request-{round}", $$"""{"groupId": "web", "change": {{change}}}""", _stop.Token);
                _acknowledged = round;
                await Task.Delay(Pause, _stop.Token);
            }
        }
        catch (OperationCanceledException) when (_stop.IsCancellationRequested)
        {
            // The last round may or may not have been applied, and is not checked.
        }
    }

    /// <summary>Repeats a request until it succeeds, or until a read finds nothing.</summary>
    private async Task<(HttpStatusCode Status, string Body)> RetryAsync(string path, string? body, CancellationToken cancellation)
    {
        while (true)
        {
            var backends = _kubelet.Pods.Where(pod => pod.IsReady).ToList();
            if (backends.Count == 0)
            {
                _outages.Enqueue(_kubelet.ToString());
            }
            else
            {
                var answer = await SendAsync(backends[_turn++ % backends.Count], path, body);
                var isAbsent = body is null && answer.Status == HttpStatusCode.NotFound;
                if ((int)answer.Status < 300 || isAbsent)
                    return answer;
                _lastFailure = $"{path}: {answer}";
            }

            await Task.Delay(Pause, cancellation);
        }
    }
}
