using ActorDist.Core.Recipes;
using ActorDist.Core.Recipes.Granting;
using ActorDist.Core.StateMachines;
using ActorDist.Core.StateMachines.Encoding;
using Xunit;

namespace ActorDist.Core.Tests.Recipes;

public sealed class GrantTicketTests
{
    private static readonly RecipeCommand Acquire = new(RecipeOperation.Acquire) { Session = "a.1" };
    private static readonly RecipeCommand Release = new(RecipeOperation.Release) { Session = "a.1" };

    private Snapshot _register;

    [Theory]
    [InlineData(1, true)]
    [InlineData(ContenderEncoding.MaxTicketAge, true)]
    [InlineData(ContenderEncoding.MaxTicketAge + 1, false)]
    public void If_one_contender_acquires_twice_the_later_call_gets_the_lock_unless_its_ticket_expired(int age, bool keepsTicket)
    {
        Do(Acquire with { Name = "holder" });
        var (earlier, latest) = (Draw(), Draw());
        Assert.Equal(RecipeStatus.NotHeld, Do(Release with { Token = earlier.Token }).Status);
        _register = _register with { Version = _register.Version + age - 1 };

        Do(Release with { Name = "holder" });

        Assert.Null(RecipeWait.Look("lock", earlier, 0, _register).Reply);
        Assert.Equal(keepsTicket, RecipeWait.Look("lock", latest, 0, _register).Reply is { Status: RecipeStatus.Ok });
        Assert.Equal((!keepsTicket, keepsTicket), (Claims(earlier), Claims(latest)));
        Assert.False(Claims(Acquire with { Token = GrantTicket.None }));
    }

    [Fact]
    public void A_direct_grant_cannot_be_claimed()
    {
        Assert.Equal(1, Do(Acquire).Token);
        Assert.False(Claims(Acquire with { Token = GrantTicket.None }));
    }

    [Fact]
    public void A_claim_with_a_plain_stored_reply_succeeds() => Assert.Equal(
        RecipeStatus.Ok, GrantTicket.Resolve(Acquire with { Token = GrantTicket.None }, new RecipeReply(RecipeStatus.AlreadyHeld)).Status);

    [Fact]
    public void Every_ticket_is_stored_in_a_form_that_released_nodes_read()
    {
        var holder = new Contender(new string('s', SessionId.MaxBytes), "name", 256, 1L << 60, 3, new byte[RecipeLimits.MaxDataBytes]);
        for (var age = 0; age <= ContenderEncoding.MaxTicketAge; age++)
        {
            var stored = RecipeEncoding.Encode(
                holder with { Ticket = holder.Token - age },
                static (Contender contender, ref SpanWriter writer) => ContenderEncoding.Write(ref writer, contender));
            var reader = new SpanReader(stored);
            Assert.Equal(holder.Token - age, ContenderEncoding.Read(ref reader, stored, isWaiting: false).Ticket);

            // The fields as be13fe2 reads them.
            reader = new SpanReader(stored);
            Assert.Equal((holder.Session, "name"), (reader.Text(stored, "session", 96), reader.Text(stored, "name", 64)));
            Assert.Equal((256, holder.Token, 3), (reader.Count("permits", 256), reader.NonNegative("token"), reader.Count("depth", 3)));
            Assert.Equal(960, stored[reader.Bytes("data", 960)].Length);
            reader.End("contender");
        }
    }

    private RecipeCommand Draw() => Acquire with { Token = GrantTicket.Present(Do(Acquire with { Token = GrantTicket.Draw }).Token) };

    private bool Claims(RecipeCommand call) => GrantTicket.Resolve(call, Do(call with { NoWait = true })).Status == RecipeStatus.Ok;

    private RecipeReply Do(RecipeCommand command)
    {
        var transition = new LockMachine().Apply(_register, command.Encode());
        if (transition.Kind != TransitionKind.Unchanged)
            _register = new Snapshot(_register.Version + 1, transition.Kind == TransitionKind.Changed, transition.Content);
        return RecipeReply.Decode(transition.Reply);
    }
}
