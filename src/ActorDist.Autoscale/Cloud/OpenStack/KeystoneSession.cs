using System.Net;
using System.Net.Http.Json;
using System.Text.Json.Nodes;

namespace ActorDist.Autoscale.Cloud.OpenStack;

/// <summary>
/// A token of Keystone, identity API v3, and where its catalog has the compute service. One for all calls of a node; a new one shortly
/// before it expires, or when the cloud takes it no more.
/// </summary>
/// <param name="settings">Who asks, and where.</param>
/// <param name="http">Sends the request.</param>
/// <param name="time">The clock.</param>
internal sealed class KeystoneSession(OpenStackSettings settings, HttpClient http, TimeProvider time) : IDisposable
{
    private static readonly TimeSpan Margin = TimeSpan.FromMinutes(1);

    /// <summary>Keystone can lock a user out after some wrong passwords: who was refused does not ask again at once.</summary>
    private static readonly TimeSpan PauseAfterRefusal = TimeSpan.FromSeconds(30);

    private readonly SemaphoreSlim _turn = new(1);
    private ComputeAccess? _access;
    private KeystoneException? _refusal;
    private DateTimeOffset _refusedUntil;

    /// <summary>The token that is good now.</summary>
    /// <param name="refused">One that the cloud did not take; null for none.</param>
    /// <param name="cancellation">Gives up.</param>
    /// <exception cref="KeystoneException">Keystone does not answer, refuses, or has no such service; nothing was done in the cloud.</exception>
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

    /// <summary>How long a token lasts, by Keystone's own clock: this node's may be wrong.</summary>
    private static TimeSpan LifetimeOf(JsonNode? token) =>
        (DateTimeOffset?)token?["expires_at"] is { } end && (DateTimeOffset?)token["issued_at"] is { } start ? end - start : Margin;
}

/// <summary>What a call to the compute service needs. No record, so that nothing prints the token.</summary>
/// <param name="token">The token.</param>
/// <param name="endpoint">The service.</param>
/// <param name="expires">When the token ends.</param>
internal sealed class ComputeAccess(string token, Uri endpoint, DateTimeOffset expires)
{
    public string Token => token;

    public Uri Endpoint => endpoint;

    public DateTimeOffset Expires => expires;
}

/// <summary>There is no token, so a call was not sent.</summary>
internal sealed class KeystoneException(string message, Exception? inner = null) : HttpRequestException(message, inner)
{
    /// <summary>How long it wants to be left alone; null where it does not say.</summary>
    public TimeSpan? RetryAfter { get; init; }
}
