using System.Globalization;
using Xunit;

namespace ActorDist.Coordination.Tests;

/// <summary>A grant of the shop's lock "deploy".</summary>
internal sealed record ShopLock(string Session, long Token)
{
    public static ShopLock Parse(string answer)
    {
        var words = answer.Split(' ');
        return new ShopLock(words[0], long.Parse(words[1], CultureInfo.InvariantCulture));
    }

    /// <summary>The lock stays taken until this session ends, and the next grant has a larger token.</summary>
    public async Task AssertHeldUntilClosedAsync(ShopProcess shop)
    {
        Assert.Equal("busy", await shop.AskAsync("lock deploy"));

        await shop.AskAsync($"close {Session}");

        var answer = "";
        await Eventually.HoldsAsync(async () => (answer = await shop.AskAsync("lock deploy")) is not "busy", "the lock is free");
        Assert.InRange(Parse(answer).Token, Token + 1, long.MaxValue);
    }
}
