using ActorDist.Autoscale.Groups;
using ActorDist.Autoscale.Requests;
using ActorDist.Autoscale.Requests.Records;
using Xunit;
using ModelNode = ActorDist.Autoscale.Tests.Requests.ModelCluster.Node;

namespace ActorDist.Autoscale.Tests.Requests;

/// <summary>One case for each rule of an attempt in docs/internals/scaling-requests.md.</summary>
public sealed class RequestScriptTests
{
    private readonly ModelCluster _cluster = new(1);
    private readonly ModelNode _node;
    private readonly string _web;

    public RequestScriptTests()
    {
        _node = new ModelNode(_cluster);
        _web = Create("web");
    }

    [Fact]
    public void Without_a_quorum_a_first_attempt_fails_but_a_retry_is_unknown()
    {
        var cutOff = new ModelNode(_cluster) { Fails = body => ScaleBatch.Is(body.Span) };

        Assert.Equal(EffectWriteStatus.Failed, Submit("order", cutOff));
        Assert.Equal(EffectWriteStatus.Unknown, Submit("order", cutOff));
        Assert.Equal((EffectWriteStatus.Written, 1), (Submit("order"), Size(_web)));
    }

    [Fact]
    public void An_attempt_that_gets_a_reservation_finds_the_earlier_outcome()
    {
        Task<EffectWrite>? late = null;
        var release = new TaskCompletionSource();
        _cluster.After(0, () => late = new ModelNode(_cluster) { BatchesWaitFor = release.Task }.Store.WriteAsync(new("r0", "acme/web", 1)));
        _cluster.Run();
        for (var i = 0; i < 30; i++)
            Submit($"r{i}");
        _cluster.After(0, release.SetResult);

        Assert.Equal(EffectWriteStatus.Written, _cluster.Run(() => late!).Status);
        Assert.Contains(ScaleStatus.Reserved, _cluster.Statuses);
        Assert.Equal(30, Size(_web));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void An_id_applies_once_per_group_whichever_route_is_first(bool recordsApart)
    {
        var api = Create("api");
        Submit("request-first", new ModelNode(_cluster) { RecordsApart = recordsApart });
        InterruptAfterDecision("interrupted");
        ScaleByKey(_web, "key-first");
        ScaleByKey(api, "other-group-first");

        foreach (var id in (string[])["interrupted", "request-first", "key-first"])
            Assert.Equal(GroupOutcome.Done, ScaleByKey(_web, id));
        foreach (var id in (string[])["interrupted", "request-first", "key-first", "other-group-first"])
        {
            Assert.Equal(EffectWriteStatus.Written, Submit(id));
            Assert.Equal(GroupOutcome.Done, ScaleByKey(api, id));
            Assert.Equal(GroupOutcome.KeyReused, ScaleByKey(_web, id, change: 2));
        }

        Assert.Equal((4, 4), (Size(_web), Size(api)));
    }

    [Theory]
    [InlineData(false, false)]
    [InlineData(false, true)]
    [InlineData(true, false)]
    public void A_retry_gets_the_original_answer_of_the_group(bool isKeyed, bool recordsApart)
    {
        var node = new ModelNode(_cluster) { RecordsApart = recordsApart };
        if (isKeyed)
            MarkAsKeys("down", "up");
        Assert.Equal((GroupOutcome.NoChange, 0, false), Answer("down", -1));
        Assert.Equal((GroupOutcome.Done, 2, false), Answer("up", 2));
        for (var i = 0; i < 30; i++)
            Submit($"r{i}", node);

        node = new ModelNode(_cluster);
        Assert.Equal((GroupOutcome.NoChange, 0, true), Answer("down", -1));
        Assert.Equal((GroupOutcome.Done, 2, true), Answer("up", 2));

        (GroupOutcome, int, bool) Answer(string id, int change)
        {
            var reply = _cluster.Run(() => node.Store.ScaleAsync(new(id, "acme/web", change))).Answer!.Reply!;
            return (reply.Outcome, reply.Desired, reply.IsReplay);
        }
    }

    [Theory]
    [InlineData(true, true)]
    [InlineData(true, false)]
    [InlineData(false, true)]
    [InlineData(false, false)]
    public void A_new_request_goes_to_the_group_that_now_has_the_name(bool isKeyed, bool deletes)
    {
        var node = new ModelNode(_cluster);
        if (isKeyed)
            MarkAsKeys("before", "after");
        Submit("before", node);
        var successor = Replace(deletes);

        Assert.Equal(EffectWriteStatus.Written, Submit("after", node));
        Assert.Equal(EffectWriteStatus.Written, Submit("before", node));
        Assert.Equal([("before", _web, "web"), ("after", successor, "web")], _cluster.AppliedTo);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void An_applied_request_does_not_move_to_the_next_group_of_its_name(bool deletes)
    {
        InterruptAfterDecision("order");
        var successor = Replace(deletes);

        Assert.Equal((EffectWriteStatus.Written, 0), (Submit("order"), Size(successor)));
    }

    [Fact]
    public void A_former_name_creates_no_new_group()
    {
        _cluster.Run(() => _node.Store.WriteAsync(new("first", "auto", 1)));
        _cluster.Run(() => _node.RenameAsync(_cluster.AppliedTo[0].Group, "archive"));

        var second = _cluster.Run(() => new ModelNode(_cluster).Store.WriteAsync(new("second", "auto", 1)));

        Assert.Equal(EffectWriteStatus.Refused, second.Status);
        Assert.Equal(1, Size(Assert.Single(_cluster.AppliedTo).Group));
    }

    [Theory]
    [InlineData(2)]
    [InlineData(-2)]
    public void After_a_clock_jump_a_retry_looks_up_its_outcome_but_does_not_execute(int days)
    {
        _cluster.Run(() => Task.WhenAll(BindAsync("applied"), BindAsync("unproven")));
        ScaleByKey(_web, "applied");
        var stepped = new ModelNode(_cluster) { SkewMs = days * TimeSpan.MillisecondsPerDay };

        Assert.Equal(EffectWriteStatus.Written, Submit("applied", stepped));
        Assert.Equal((EffectWriteStatus.Unknown, 1), (Submit("unproven", stepped), Size(_web)));

        Task<RequestRecord> BindAsync(string id) =>
            new RequestRegisters(_node).SettleAsync(new(new(id, "acme/web", 1), _web, _node.GetUtcNow().ToUnixTimeMilliseconds()));
    }

    [Fact]
    public void A_keyed_request_does_not_repeat_if_its_key_expires_while_the_clock_goes_back()
    {
        MarkAsKeys("order", "new");
        Submit("order", new ModelNode(_cluster) { Fails = _ => _cluster.Applied.Count > 0 });
        _cluster.ExpireKeys();

        Assert.Equal((EffectWriteStatus.Unknown, 1), (Submit("order"), Size(_web)));
        Assert.Equal((EffectWriteStatus.Written, 2), (Submit("new"), Size(_web)));
    }

    [Fact]
    public void A_restored_request_that_has_no_recorded_target_group_is_not_applied_again()
    {
        var node = new ModelNode(_cluster);
        Submit("first", node);
        _cluster.VersionFloor = 1L << 40;
        _cluster.Run(() => new RegisterEffectStore(node).WriteAsync(new("restored", "acme/web", 1)));

        Assert.Equal((EffectWriteStatus.Written, 1), (Submit("restored", node), Size(_web)));
    }

    [Fact]
    public void After_a_rename_a_new_scale_command_for_the_old_name_fails_but_a_retry_succeeds()
    {
        Assert.Equal(GroupOutcome.Done, ScaleByName("before"));
        Replace(deletes: false);

        Assert.Equal(GroupOutcome.NoSuchGroup, ScaleByName("after"));
        Assert.Equal((GroupOutcome.Done, GroupOutcome.Done, 1), (ScaleByName("before"), ScaleByKey(_web, "before"), Size(_web)));

        GroupOutcome ScaleByName(string key) =>
            _cluster.Run(() => _node.Groups.DecideAsync(_web, key, AddOneToWeb)).Reply!.Outcome;
    }

    [Fact]
    public void An_id_that_looks_like_a_generated_key_applies_once()
    {
        Submit("actordist-auto..request-first");
        ScaleByKey(_web, "actordist-auto..request-first");
        ScaleByKey(_web, "actordist-auto..key-first");
        Submit("actordist-auto..key-first");

        Assert.Equal(2, Size(_web));
    }

    [Fact]
    public void A_batch_tells_an_empty_name_from_no_name()
    {
        string?[] names = [null, "", "web"];
        var requests = names.Select(name => new ScaleBatch.Request("id", 1, 1, 0, new GroupCommand.Scale(default, 1) { ExpectedName = name }));

        var decoded = ScaleBatch.Decode(new ScaleBatch([.. requests], [], []).Encode());

        Assert.Equal(names, decoded.Requests.Select(request => request.Command.ExpectedName), StringComparer.Ordinal);
    }

    [Theory]
    [InlineData(false, false)]
    [InlineData(false, true)]
    [InlineData(true, false)]
    public void A_new_owner_reports_the_original_sizes_while_the_history_still_has_them(bool isKeyed, bool recordsApart)
    {
        if (isKeyed)
            MarkAsKeys("up", "down", "limited");
        Assert.Equal("0 -> 6 False", Report("up", 6, FirstOwner()));
        Assert.Equal("6 -> 4 False", Report("down", -2, FirstOwner()));
        Assert.Equal("4 -> 0 False", Report("limited", -9, FirstOwner()));
        Assert.Equal("6 -> 4 True", Report("down", -2, NewOwner()));
        Assert.Equal("4 -> 0 True", Report("limited", -9, NewOwner()));
        for (var i = 0; i < GroupLimits.MaxActivities; i++)
            Assert.Equal($"{i} -> {i + 1} False", Report($"r{i}", 1, NewOwner()));

        Assert.Equal(" -> 0 True", Report("limited", -9, NewOwner()));

        ModelNode FirstOwner() => new(_cluster) { RecordsApart = recordsApart };

        ModelNode NewOwner() => new(_cluster);
    }

    [Fact]
    public void A_retry_is_a_repeat_exactly_if_the_dead_owner_had_changed_the_group()
    {
        InterruptAfterDecision("decided");
        Submit("claimed", new ModelNode(_cluster) { Fails = body => ScaleBatch.Is(body.Span) });

        Assert.Equal("1 -> 2 False", Report("claimed", 1, _node));
        Assert.Equal(("0 -> 1 True", 2), (Report("decided", 1, _node), Size(_web)));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_request_id_retried_as_an_idempotency_key_does_not_scale_a_new_group_of_the_same_name(bool isKeyed)
    {
        if (isKeyed)
            MarkAsKeys("order");
        Submit("order");
        var successor = Replace(deletes: false);

        var retry = _cluster.Run(() => _node.Groups.DecideAsync(successor, "order", AddOneToWeb));
        Assert.Equal((GroupOutcome.Done, 1, 0), (retry.Reply!.Outcome, Size(_web), Size(successor)));
    }

    private void MarkAsKeys(params string[] ids) => _cluster.Run(() => Task.WhenAll(ids.Select(_node.MarkAsKeyAsync)));

    private string Report(string id, int change, ModelNode node)
    {
        var effect = new ScalingEffect(id, "acme/web", change);
        var (_, report) = _cluster.Run(() => node.Store.Answers.SubmitAsync(effect, () => node.Store.WriteAsync(effect), _ => true));
        return $"{report.Before} -> {report.After} {report.IsRepeat}";
    }

    private string Replace(bool deletes)
    {
        _cluster.After(0, () => _ = deletes ? RequestModelTests.DeleteAsync(_node, _web) : _node.RenameAsync(_web, "archive"));
        _cluster.Run();
        return Create("web");
    }

    /// <summary>The request is answered, but never recorded.</summary>
    private void InterruptAfterDecision(string id) =>
        Assert.Equal(EffectWriteStatus.Written, Submit(id, new ModelNode(_cluster) { Fails = _ => _cluster.Applied.Contains((id, 1)) }));

    private EffectWriteStatus Submit(string id, ModelNode? node = null) =>
        _cluster.Run(() => (node ?? _node).Store.WriteAsync(new ScalingEffect(id, "acme/web", 1))).Status;

    private GroupOutcome ScaleByKey(string group, string key, int change = 1) =>
        _cluster.Run(() => _node.Groups.DecideAsync(group, key, stamp => new GroupCommand.Scale(stamp, change))).Reply!.Outcome;

    private int Size(string group) => _cluster.Run(() => _node.Groups.ReadAsync(group))!.Desired;

    private string Create(string name) => RequestModelTests.Create(_cluster, "acme", name);

    private static GroupCommand.Scale AddOneToWeb(CommandStamp stamp) => new(stamp, 1) { ExpectedName = "web" };
}
