namespace ActorDist.Harness.Cloud;

/// <summary>
/// Reports a late reply as an <see cref="HttpRequestException"/>. The timeout of <see cref="HttpClient"/> throws a cancellation instead,
/// which callers would take for Ctrl+C.
/// </summary>
internal sealed class TimeoutHandler(TimeSpan timeout) : DelegatingHandler(new HttpClientHandler())
{
    protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
    {
        using var deadline = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        deadline.CancelAfter(timeout);
        try
        {
            var response = await base.SendAsync(request, deadline.Token);
            await response.Content.LoadIntoBufferAsync(deadline.Token);
            return response;
        }
        catch (OperationCanceledException e) when (!cancellationToken.IsCancellationRequested)
        {
            throw new HttpRequestException($"{request.RequestUri} did not answer within {timeout.TotalSeconds:0} s.", e);
        }
    }
}
