namespace ActorDist.Autoscale.Cloud;

/// <summary>The header <c>Retry-After</c> (RFC 9110, section 10.2.3): seconds, or a date by the cloud's own clock.</summary>
internal static class RetryAfter
{
    /// <summary>The retry delay that the response requests, if any.</summary>
    public static TimeSpan? Of(HttpResponseMessage reply)
    {
        var wanted = reply.Headers.RetryAfter;
        var time = wanted?.Delta ?? (wanted?.Date - (reply.Headers.Date ?? wanted?.Date));
        return time > TimeSpan.Zero ? time : null;
    }
}
