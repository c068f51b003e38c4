using System.Net;
using System.Net.Http.Json;
using System.Text.Json.Nodes;

namespace ActorDist.Autoscale.Cloud.OpenStack;

/// <summary>
/// Caches a Keystone v3 token and the compute endpoint for all calls of a node. The token is renewed shortly before it expires, or when the
/// cloud rejects it.
/// </summary>
internal sealed class KeystoneSession(OpenStackSettings settings, HttpClient http, TimeProvider time) : IDisposable
{
    private static readonly TimeSpan Margin = TimeSpan.FromMinutes(1);

    /// <summary>The delay after a rejected login. Keystone can lock an account after repeated wrong passwords.</summary>
    private static readonly TimeSpan PauseAfterRefusal = TimeSpan.FromSeconds(30);

    private readonly SemaphoreSlim _turn = new(1);
    private ComputeAccess? _access;
    private KeystoneException? _refusal;
    private DateTimeOffset _refusedUntil;

    /// <summary>Returns a valid token, logging in if necessary.</summary>
    /// <param name="refused">The token that the cloud just rejected, if any.</param>
    /// <param name="cancellation">Cancels the login.</param>
    /// <exception cref="KeystoneException">Keystone is unavailable, rejects the login, or lists no usable compute endpoint.</exception>
    public async Task<ComputeAccess> EnterAsync(ComputeAccess? refused, CancellationToken cancellation)
    {
        try
        {
            await _turn.WaitAsync(cancellation);
        }
        catch (OperationCanceledException e)
        {
            throw new KeystoneException("Keystone did not answer in time.", e);
        }

        try
        {
            if (_access is null || ReferenceEquals(_access, refused) || _access.Expires - Margin < time.GetUtcNow())
                _access = await AskAsync(cancellation);
            return _access;
        }
        catch (Exception e) when (e is not KeystoneException && CloudErrors.Is(e, CancellationToken.None))
        {
            throw new KeystoneException($"Keystone did not answer: {CloudErrors.Reason(e)}", e);
        }
        finally
        {
            _turn.Release();
        }
    }

    /// <inheritdoc/>
    public void Dispose() => _turn.Dispose();

    private async Task<ComputeAccess> AskAsync(CancellationToken cancellation)
    {
        if (_refusal is not null && time.GetUtcNow() < _refusedUntil)
            throw new KeystoneException(_refusal.Message, _refusal) { RetryAfter = _refusedUntil - time.GetUtcNow() };
        using var request = new HttpRequestMessage(HttpMethod.Post, new Uri(settings.AuthUrl, "auth/tokens"))
        {
            Content = ComputeService.Body(settings.Credentials.Question()),
        };
        using var reply = await http.SendAsync(request, cancellation);
        if (!reply.IsSuccessStatusCode)
        {
            var refusal = new KeystoneException($"Keystone refused: {await OpenStackError.OfAsync(reply, cancellation)}") { RetryAfter = RetryAfter.Of(reply) };
            if (reply.StatusCode is HttpStatusCode.Unauthorized or HttpStatusCode.Forbidden)
                (_refusal, _refusedUntil) = (refusal, time.GetUtcNow() + PauseAfterRefusal);
            throw refusal;
        }

        _refusal = null;
        var token = (await reply.Content.ReadFromJsonAsync<JsonObject>(cancellation))?["token"];
        return reply.Headers.TryGetValues("X-Subject-Token", out var values)
            ? new ComputeAccess(
                values.First(),
                settings.ComputeEndpoint ?? ServiceCatalog.Compute(token?["catalog"], settings.Region, settings.Interface),
                time.GetUtcNow() + LifetimeOf(token))
            : throw new KeystoneException("Keystone's answer has no token.");
    }

    /// <summary>Computes a token's lifetime from Keystone's timestamps alone, so that clock skew does not matter.</summary>
    private static TimeSpan LifetimeOf(JsonNode? token) =>
        (DateTimeOffset?)token?["expires_at"] is { } end && (DateTimeOffset?)token["issued_at"] is { } start ? end - start : Margin;
}

/// <summary>A token and the compute endpoint. This is not a record, because the generated ToString would print the token.</summary>
internal sealed class ComputeAccess(string token, Uri endpoint, DateTimeOffset expires)
{
    public string Token => token;

    public Uri Endpoint => endpoint;

    public DateTimeOffset Expires => expires;
}

/// <summary>Thrown if a call was not sent because the Keystone login failed.</summary>
internal sealed class KeystoneException(string message, Exception? inner = null) : HttpRequestException(message, inner)
{
    /// <summary>How long to wait before retrying, if known.</summary>
    public TimeSpan? RetryAfter { get; init; }
}
