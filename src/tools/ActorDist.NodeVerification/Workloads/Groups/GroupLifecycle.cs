using ActorDist.NodeVerification.Workloads.Scripted;
using ActorDist.Testbed.Processes;

namespace ActorDist.NodeVerification.Workloads.Groups;

/// <summary>One group from creation to deletion. Concurrent clients use all its features while the cloud fails.</summary>
internal sealed class GroupLifecycle
{
    public const int Clients = 3;

    private const int Rounds = 14, MostUnanswered = 4;

    /// <summary>A schedule must fire within this many seconds.</summary>
    private const double FiringTime = 5;

    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(400);
    private static readonly TimeSpan Rest = TimeSpan.FromSeconds(2);

    private readonly WorkloadPlace _place;
    private readonly Script _script;
    private readonly GroupTenant _tenant;
    private readonly GroupTraffic _traffic;
    private readonly GroupCloud _cloud;
    private readonly RestoredGroup _restored;

    public GroupLifecycle(WorkloadPlace place, Script script)
    {
        (_place, _script, _tenant) = (place, script, new GroupTenant(script));
        (_traffic, _cloud) = (new GroupTraffic(place, _tenant), new GroupCloud(place, _tenant));
        _restored = new RestoredGroup(script, _tenant, _traffic, _cloud);
    }

    public static IEnumerable<string> Checks =>
        ServerAudit.Rules.Concat(["answers", "timing"]).Select(rule => $"group {rule}").Append(RestoredGroup.Check);

    public async Task RunAsync()
    {
        _script.OnResume(_restored.ResumeAsync);
        _script.AfterRestore(_restored.CheckAdoptedAsync);
        await _tenant.CreateAsync();
        _restored.Created = _place.Run.Now;
        var (clients, cloudFails) = (Enumerable.Range(0, Clients).Select(_script.Fork).ToList(), _script.Any(true, true, false));
        while (_traffic.Unanswered.Count() < MostUnanswered && await _script.NextAsync(Rounds, TimeSpan.Zero))
        {
            if (cloudFails && _script.Random.Next(3) == 0)
                _script.Note("cloud-fault", $"{await _cloud.InjectAsync(_script.Random)}");
            if (_script.Random.Next(4) == 0)
                _cloud.Connect();
            await Task.WhenAll(clients.Select(WorkAsync));
            if (_script.Random.Next(3) == 0)
                await Polling.UntilAsync(_ => _traffic.HasConvergedAsync(_script), Rest, Interval, CancellationToken.None);
        }

        await _cloud.HealAsync();
        await _traffic.LookUpUnansweredAsync(_script);
        await _traffic.ListAsync(_script);
        var unlisted = await _traffic.FindUnlistedAsync(_script);
        _script.Require(unlisted is null, $"{unlisted}");

        // A group is either deleted in whatever state it is, or must converge after the faults.
        var isDeleted = _script.Step > Rounds && _script.Any(true, false);
        await CheckAsync(isDeleted ? _place.Checks : new CheckCounts());
        if (isDeleted)
            await DeleteAsync();
        else
            _script.AtTheEnd(FinishAsync);
    }

    private async Task WorkAsync(Script client)
    {
        for (var left = client.Random.Next(1, 4); left > 0 && await client.NextAsync(int.MaxValue); left--)
            await _traffic.StepAsync(client);
    }

    /// <summary>Returns what has yet to converge. Once nothing has, it checks the whole history and deletes the groups.</summary>
    private async Task<string?> FinishAsync()
    {
        if (_traffic.Calls().FindLast(call => !call.Operation.OnNeighbour)?.Operation is GroupOperation.Read { IsPaused: true })
            await _traffic.SendAsync(_script, new GroupOperation.Pause(IsPaused: false));
        var (began, idle) = (_tenant.Now, await _cloud.IdleServerAsync());
        if (!await _traffic.HasConvergedAsync(_script) || idle is not null)
            return $"the group does not converge: {idle ?? "it stays dirty"}";
        await _traffic.ListAsync(_script);
        await _traffic.ShowAsync(_script);
        var calls = _traffic.Calls();
        var search = Search(calls, new ServerAudit(calls, await _cloud.FactsAsync()), firedBy: began);
        if (search.Run(GroupTenant.Group, _tenant.NewNeighbour) is { } late)
            return late.Problem;
        await CheckAsync(_place.Checks);
        if (!_place.KeepsGroups)
            await DeleteAsync();
        return null;
    }

    private async Task CheckAsync(CheckCounts counts)
    {
        var calls = _traffic.Calls();
        var audit = new ServerAudit(calls, await _cloud.FactsAsync());
        var search = Search(calls, audit, firedBy: double.PositiveInfinity);
        if (search.Run(GroupTenant.Group, _tenant.NewNeighbour) is var (at, problem))
            _script.Require(condition: false, problem, at);
        foreach (var call in calls)
        {
            counts.Add("group answers", isWaived: search.GaveUp || !call.IsSettled);
            counts.Add("group timing", isWaived: search.GaveUp || call.Call >= _traffic.ClocksAgreeUntil);
        }

        if (search.GaveUp)
            _script.GiveUp();
        foreach (var comparison in audit.Run(search.Sizes))
        {
            var isWaived = comparison is { Holds: false, Exemption: { } exemption } && _place.Faults.Waives(exemption);
            counts.Add($"group {comparison.Rule}", isWaived);
            _script.Require(comparison.Holds || isWaived, comparison.Otherwise, comparison.At);
        }
    }

    private GroupSearch Search(List<GroupCall> calls, ServerAudit audit, double firedBy)
    {
        return new GroupSearch(new GroupModel(_traffic.ClocksAgreeUntil, Deadline, audit.Serving), calls);

        double Deadline(double due) => Math.Min(
            Math.Max(due, firedBy),
            _place.Faults.Waives(Exemption.LateSchedule, (long)(due * 1e9), (long)((due + FiringTime) * 1e9))
                ? double.MaxValue
                : due + FiringTime);
    }

    /// <summary>Deletes both groups. An old request must then change nothing, and a new one must create a new group.</summary>
    private async Task DeleteAsync()
    {
        _restored.Deleting = _place.Run.Now;
        await DeleteAsync(_tenant.GroupId);
        await DeleteAsync(_tenant.NeighbourId);
        _restored.Deleted = _place.Run.Now;
        _script.AtTheEnd(() => _traffic.FindUnlistedAsync(_script));
        var name = GroupTenant.Neighbour.Settings.Name;
        _script.Expect("the status of an old request for a deleted group", 200, (await _tenant.AddOneAsync("first", name)).Status);
        var (sent, isDone) = (_tenant.Now, (await _tenant.AddOneAsync("last", name)).IsDone);
        _script.Require(
            isDone || (_tenant.Now - sent >= Exemption.EarliestResend && _place.Faults.Waives(Exemption.ResentName)),
            "a request for a deleted group's name was rejected");
        var group = (await _script.GetAsync($"{_tenant.Groups}/{name}")).Json["group"];
        if (!_traffic.Calls().Exists(call => call is { IsSettled: false, MayApply: true }))
            _script.Expect($"the size of the new {name}", isDone ? 1 : 0, (int?)group?["state"]?["desiredCapacity"] ?? 0);
        if (group is not null)
            await DeleteAsync($"{group["id"]}");
    }

    private async Task DeleteAsync(string id)
    {
        var path = $"{_tenant.Groups}/{id}";
        _script.Expect($"the status of deleting {id}", 204, (await _script.SendAsync(HttpMethod.Delete, $"{path}?force=true")).Status);
        _script.AtTheEnd(() => _tenant.RemainsAsync(id));
    }
}
