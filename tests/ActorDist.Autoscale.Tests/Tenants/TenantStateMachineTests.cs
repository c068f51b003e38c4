using ActorDist.Autoscale.Groups;
using ActorDist.Autoscale.Tenants;
using ActorDist.Core.StateMachines;
using Xunit;

namespace ActorDist.Autoscale.Tests.Tenants;

public sealed class TenantStateMachineTests
{
    private readonly TenantStateMachine _machine = new();
    private ReadOnlyMemory<byte> _content;

    private TenantState Tenant => TenantState.Decode(_content);

    [Fact]
    public void Groups_stay_in_order_and_removing_one_twice_is_harmless()
    {
        var (a, b) = (Add().GroupId, Add().GroupId);
        Assert.Equal([a, b], Tenant.Groups.Select(group => group.Id));
        Do(new TenantCommand.Remove(a));
        Do(new TenantCommand.Remove(a));
        Assert.Equal([b], Tenant.Groups.Select(group => group.Id));
    }

    [Fact]
    public void A_full_tenant_rejects_a_new_group_until_one_is_removed()
    {
        for (var i = 0; i < GroupLimits.MaxGroups; i++)
            Assert.Equal(TenantOutcome.Done, Add().Outcome);
        Assert.Equal(TenantOutcome.TooManyGroups, Add().Outcome);
        Do(new TenantCommand.Remove(Tenant.Groups[0].Id));
        Assert.Equal(TenantOutcome.Done, Add().Outcome);
        Assert.InRange(_content.Length, 1, RegisterState.MaxContentBytes);
    }

    [Fact]
    public void A_tenant_from_an_older_release_replays_its_stored_creation_keys()
    {
        var made = Add().GroupId;
        var stamp = Stamp("k", "body", made);
        _content = (Tenant with
        {
            Keys = RememberedKeys.Empty.Add(new RememberedKey(stamp.Key, stamp.BodyHash, made, 1, GroupOutcome.Done, 0)),
        }).Encode();
        var again = Add("k", "body");
        Assert.Equal((TenantOutcome.Repeated, made), (again.Outcome, again.GroupId));
        Assert.Equal(TenantOutcome.KeyReused, Add("k", "other").Outcome);
        Do(new TenantCommand.Remove(made));
        Assert.Equal((TenantOutcome.RepeatedAndGone, made), (Add("k", "body").Outcome, Add("k", "body").GroupId));
        Assert.Empty(Tenant.Groups);
    }

    [Theory]
    [InlineData("")]
    [InlineData("a/b")]
    [InlineData("a b")]
    [InlineData("é")]
    public void An_invalid_tenant_name_is_rejected(string name) => Assert.Throws<FormatException>(() => TenantStateMachine.KeyOf(name));

    private TenantReply Add(string? key = null, string body = "")
    {
        var id = Guid.NewGuid();
        return Do(new TenantCommand.Add(key is null ? CommandStamp.Of(1, id) : Stamp(key, body, id), id));
    }

    private static CommandStamp Stamp(string key, string body, Guid id) => CommandStamp.Of(1, id, key, System.Text.Encoding.UTF8.GetBytes(body));

    private TenantReply Do(TenantCommand command)
    {
        var transition = _machine.Apply(new Snapshot(1, !_content.IsEmpty, _content), command.Encode());
        _content = transition.Kind == TransitionKind.Changed ? transition.Content : _content;
        return TenantReply.Decode(transition.Reply.Span);
    }
}
