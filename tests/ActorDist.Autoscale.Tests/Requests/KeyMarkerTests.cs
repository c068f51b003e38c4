using ActorDist.Autoscale.Requests.Expiry;
using ActorDist.Autoscale.Requests.Records;
using Xunit;

namespace ActorDist.Autoscale.Tests.Requests;

/// <summary>A key marker shares its layout with a target, and the last release must read it as a marker.</summary>
public sealed class KeyMarkerTests
{
    [Fact]
    public void A_marker_keeps_its_released_bytes()
    {
        byte[] released = [1, 100, 15, .. "idempotency-key"u8, 1, 29, .. "acme/web (by Idempotency-Key)"u8, 4];

        var record = RequestRecord.Of("order", effect: null, released);

        Assert.Equal(released, KeyMarker.Of(new ScalingEffect("order", "acme/web", 2), nowMs: 100).Encode());
        Assert.Equal(RequestState.UsedAsKey, record.State);
        Assert.Equal("acme", record.Marker!.Tenant);
        Assert.Null(record.Target);
    }

    [Fact]
    public void A_stamped_marker_stays_a_marker_until_it_expires()
    {
        var marker = KeyMarker.Of(new ScalingEffect("order", "acme/web", 2), nowMs: TimeSpan.MillisecondsPerDay);
        var age = new RequestAge(TimeSpan.FromDays(1), TimeSpan.FromHours(1), Period: 100, NowMs: 9 * TimeSpan.MillisecondsPerDay);

        var stamped = RequestRecord.Of("order", effect: null, age.Stamp(RequestRecord.Of("order", effect: null, marker.Encode())));

        Assert.Equal(RequestState.UsedAsKey, stamped.State);
        Assert.False((age with { Period = 124 }).IsExpired(stamped));
        Assert.True((age with { Period = 125 }).IsExpired(stamped));
    }
}
