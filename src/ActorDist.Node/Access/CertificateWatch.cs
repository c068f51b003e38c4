using System.Diagnostics.Metrics;
using ActorDist.Cluster.Tls;

namespace ActorDist.Node.Access;

/// <summary>Logs certificate renewals, failed reloads and upcoming expiry, and exports the remaining lifetime as a metric.</summary>
internal sealed partial class CertificateWatch(
    IReadOnlyDictionary<string, NodeCertificate> certificates, TimeProvider time, ILogger<CertificateWatch> log) : BackgroundService
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan Soon = TimeSpan.FromDays(14);

    private readonly Meter _meter = new("ActorDist.Certificates");
    private readonly Dictionary<string, (string Hash, string? Fault, DateTimeOffset WarnedAt)> _seen = new(StringComparer.Ordinal);

    /// <inheritdoc/>
    public override void Dispose()
    {
        _meter.Dispose();
        base.Dispose();
    }

    /// <inheritdoc/>
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        _meter.CreateObservableGauge(
            "actordist.certificate.remaining",
            () => certificates.Select(door => new Measurement<double>(
                Math.Round(Left(door.Value).TotalSeconds), new KeyValuePair<string, object?>("actordist.door", door.Key))),
            "s",
            "Time until a listener's certificate expires");
        using var timer = new PeriodicTimer(Interval, time);
        do
        {
            foreach (var (door, certificate) in certificates)
            {
                Look(door, certificate);
            }
        }
        while (await NextAsync(timer, stoppingToken));
    }

    private static async Task<bool> NextAsync(PeriodicTimer timer, CancellationToken stopping)
    {
        try
        {
            return await timer.WaitForNextTickAsync(stopping);
        }
        catch (OperationCanceledException)
        {
            return false;
        }
    }

    private void Look(string door, NodeCertificate certificate)
    {
        var (hash, left, fault) = (certificate.Certificate.GetCertHashString(), Left(certificate), certificate.Fault);
        var isKnown = _seen.TryGetValue(door, out var last);
        if (isKnown && !string.Equals(hash, last.Hash, StringComparison.Ordinal))
        {
            Renewed(door, certificate.Certificate.NotAfter);
        }

        if (fault is not null && !string.Equals(fault, last.Fault, StringComparison.Ordinal))
        {
            Refused(door, fault);
        }

        var now = time.GetUtcNow();
        var isDue = left < Soon && now - last.WarnedAt >= TimeSpan.FromDays(1);
        if (isDue)
        {
            Expires(door, certificate.Certificate.NotAfter);
        }

        _seen[door] = (hash, fault, isDue ? now : last.WarnedAt);
    }

    private TimeSpan Left(NodeCertificate certificate) => certificate.Certificate.NotAfter.ToUniversalTime() - time.GetUtcNow().UtcDateTime;

    [LoggerMessage(Level = LogLevel.Information, Message = "The certificate of {Door} was renewed; it is valid until {Until:yyyy-MM-dd}")]
    private partial void Renewed(string door, DateTime until);

    [LoggerMessage(Level = LogLevel.Warning, Message = "Keeping the previous certificate for {Door}: {Fault}")]
    private partial void Refused(string door, string fault);

    [LoggerMessage(Level = LogLevel.Warning, Message = "The certificate of {Door} expires on {Until:yyyy-MM-dd}. Renew it; no restart is needed")]
    private partial void Expires(string door, DateTime until);
}
