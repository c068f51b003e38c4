using Xunit;

namespace ActorDist.SystemTests.Disks;

/// <summary>Restores into a new cluster that has already been used.</summary>
[FullTier]
public sealed class RestoreConflictSpec : RestoreTest
{
    private const string Rent = """{"name":"rent","success":[{"put":"a","value":"70"},{"put":"b","value":"30"}]}""";
    private const string Increment = """{"act":"inc","by":1}""";

    [SimulatedFact]
    public async Task A_second_backup_is_restored_whole_or_not_at_all()
    {
        await NewClusterAsync(1);
        await DoneAsync("PUT", "registers/a", "100");
        await DoneAsync("PUT", "requests/r1", """{"groupId":"web","change":2}""");
        await BackupAsync("create", "monday");
        await DoneAsync("POST", "transactions", Rent);
        await BackupAsync("create", "tuesday");
        await DoneAsync("PUT", "requests/r2", """{"groupId":"web","change":5}""");
        await BackupAsync("create", "wednesday");

        await NewClusterAsync(1);
        await BackupAsync("restore", "monday");
        await RefusedAsync("register/a", "tuesday");
        await RefusedAsync("register/a", "tuesday", "--dry-run");
        await RefusedAsync("autoscale-group/", "wednesday", "--overwrite");
        await RefusedAsync("idempotency records", "wednesday", "--prefix", "request");
        Assert.Equal(("100", 404), (await DoneAsync("GET", "registers/a"), await StatusAsync("registers/b")));

        await BackupAsync("restore", "tuesday", "--overwrite");
        await DoneAsync("PUT", "requests/r2", """{"groupId":"web","change":5}""");
        Assert.Equal(("70", "30"), (await DoneAsync("GET", "registers/a"), await DoneAsync("GET", "registers/b")));
        Assert.Equal(7, (int)(await JsonAsync("GET", "../v1.0/default/groups/web/state"))["group"]!["desiredCapacity"]!);
    }

    [SimulatedFact]
    public async Task Two_backups_cannot_undo_a_deletion_between_them()
    {
        await NewClusterAsync(1);
        await DoneAsync("POST", "crdts/gcounter/gone", Increment);
        await BackupAsync("create", "monday");
        await DoneAsync("DELETE", "crdts/gcounter/gone", key: "delete");
        await BackupAsync("create", "tuesday");

        await NewClusterAsync(1);
        await BackupAsync("restore", "monday");
        await RefusedAsync("crdt/gcounter/gone", "tuesday");
        await NewClusterAsync(1);
        await BackupAsync("restore", "tuesday");
        await RefusedAsync("a newer backup", "monday");
    }

    [SimulatedFact]
    public async Task Existing_writes_block_a_restore_that_would_leave_a_set_transaction_or_request_half_restored()
    {
        await NewClusterAsync(1);
        await DoneAsync("PUT", "registers/town", "Ghent");
        await BackupAsync("create", "plain");
        await DoneAsync("POST", "transactions", Rent);
        await WriteAsync("old", elements: 200);
        await BackupAsync("create", "all");

        await NewClusterAsync(1);
        await DoneAsync("PUT", "registers/a", "1");
        await DoneAsync("PUT", "registers/town", "Bruges");
        await WriteAsync("new", elements: 5);
        await RefusedAsync("in crdt/aw-set/users, crdt/op-counter/views, crdt/pncounter/likes, register/a, register/sold. ", "all");
        await RefusedAsync("crdt/aw-set/users", "all", "-k", "crdt/aw-set/users");
        Assert.Equal(5, (await JsonAsync("GET", "crdts/aw-set/users"))["value"]!.AsArray().Count);
        Assert.Equal(404, await StatusAsync("registers/b"));
        Assert.Contains("keep | register/town", await BackupAsync("restore", "plain"), StringComparison.Ordinal);

        async Task WriteAsync(string key, int elements)
        {
            await DoneAsync("POST", "registers/sold/increment", key: key);
            await DoneAsync("POST", "crdts/pncounter/likes", Increment, key);
            await DoneAsync("POST", "crdts/op-counter/views", Increment, key);
            for (var i = 0; i < elements; i++)
                await DoneAsync("POST", "crdts/aw-set/users", $$"""{"act":"add","element":"{{key}}{{i}}"}""");
        }
    }

    [SimulatedFact]
    public async Task A_write_during_the_restore_stops_it_before_the_idempotency_records()
    {
        await NewClusterAsync(1);
        foreach (var some in Enumerable.Range(1000, 1500).Chunk(50))
            await Task.WhenAll(some.Select(i => DoneAsync("PUT", $"registers/{i}", "x")));
        await DoneAsync("POST", "crdts/pncounter/likes", Increment, "old");
        await BackupAsync("create", "all");

        await NewClusterAsync(1);
        var restore = PbmAsync("backup", "restore", "-f", PathOf("all"));
        while (await StatusAsync("registers/1000") == 404)
            Assert.False(restore.IsCompleted);
        await DoneAsync("POST", "crdts/pncounter/likes", Increment, "new");

        Assert.Contains("incomplete: a client wrote crdt/pncounter/likes", await restore, StringComparison.Ordinal);
        await DoneAsync("POST", "crdts/pncounter/likes", Increment, "old");
        Assert.Equal(2, (int)(await JsonAsync("GET", "crdts/pncounter/likes"))["value"]!);
    }

    [SimulatedFact]
    public async Task A_lock_taken_before_the_restore_ends_with_its_lease()
    {
        await NewClusterAsync(1);
        var holder = await SessionAsync();
        await AcquireAsync(holder);
        await BackupAsync("create", "all");
        var lost = 0L;
        for (var grant = 0; grant < 20; grant++)
        {
            await JsonAsync("POST", "recipes/lock/billing/release", $$"""{"session":"{{holder}}"}""");
            lost = await AcquireAsync(holder);
        }

        await NewClusterAsync(1);
        var early = await SessionAsync();
        await AcquireAsync(early);
        await BackupAsync("restore", "all");

        Assert.Single((await JsonAsync("POST", "recipes/sessions/renew", $$"""{"sessions":["{{early}}"]}"""))["lost"]!.AsArray());
        Assert.True(await HoldsAsync(), "The holder must have one lease in which to stop.");
        await Eventually.HoldsAsync(async () => !await HoldsAsync());
        Assert.InRange(await AcquireAsync(await SessionAsync()), lost + 1, long.MaxValue);

        async Task<bool> HoldsAsync() => (await Http.SendAsync("GET", "v1/recipes/lock/billing")).Body.Contains(early, StringComparison.Ordinal);

        async Task<string> SessionAsync() => (string)(await JsonAsync("POST", "recipes/sessions", """{"leaseMs":10000}"""))["session"]!;

        async Task<long> AcquireAsync(string session) =>
            (long)(await JsonAsync("POST", "recipes/lock/billing/acquire", $$"""{"session":"{{session}}"}"""))["token"]!;
    }

    [SimulatedFact]
    public async Task A_selective_restore_raises_only_the_versions_of_its_keys()
    {
        await NewClusterAsync(1);
        await NextVersionAsync("wanted");
        await BackupAsync("create", "all");
        var lost = await NextVersionAsync("wanted");

        await NewClusterAsync(1);
        var unrelated = await NextVersionAsync("unrelated");
        await BackupAsync("restore", "all", "-k", "register/wanted");

        Assert.Equal("1", await DoneAsync("GET", "registers/wanted"));
        Assert.Equal(unrelated + 1, await NextVersionAsync("unrelated"));
        Assert.InRange(await NextVersionAsync("wanted"), lost + 1, long.MaxValue);

        async Task<long> NextVersionAsync(string key) => (long)(await JsonAsync("POST", $"registers/{key}/increment"))["version"]!;
    }
}
