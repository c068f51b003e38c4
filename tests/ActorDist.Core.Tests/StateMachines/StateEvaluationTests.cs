using System.Text;
using ActorDist.Core.StateMachines;
using ActorDist.Core.StateMachines.Registers;
using CsCheck;
using Xunit;

namespace ActorDist.Core.Tests.StateMachines;

public sealed class StateEvaluationTests
{
    private readonly RegisterStateMachine _machine = new();
    private RegisterState _state = RegisterState.Absent(0);

    [Fact]
    public void TheSameOperation_IsAppliedOnceAndAnsweredAlike()
    {
        var first = Apply(1, RegisterCommand.Increment(5));
        Apply(2, RegisterCommand.Increment(1));
        var again = Apply(1, RegisterCommand.Increment(5));
        Assert.Equal(Evaluation.Applied, first.Kind);
        Assert.Equal(Evaluation.Duplicate, again.Kind);
        Assert.Equal(first.Version, again.Version);
        Assert.Equal(first.Reply.Span, again.Reply.Span);
        Assert.Equal("6", Text());
    }

    [Fact]
    public void A_late_copy_of_a_finished_operation_is_not_applied()
    {
        Apply(1, RegisterCommand.Increment(1));
        Apply(2, RegisterCommand.Increment(1), settled: 2);
        Assert.Equal(Evaluation.Settled, Apply(1, RegisterCommand.Increment(1)).Kind);
        Assert.Equal("2", Text());
    }

    [Fact]
    public void The_records_of_finished_operations_are_dropped()
    {
        for (ulong i = 1; i <= 10; i++)
            Apply(i, RegisterCommand.Increment(1), settled: i);
        Assert.Equal(1, _state.Operations.Length);
    }

    [Fact]
    public void The_records_are_bounded_and_a_retry_of_an_evicted_operation_is_refused()
    {
        for (ulong i = 1; i <= RegisterState.MaxOperations + 1; i++)
            Apply(i, RegisterCommand.Increment(1));
        Assert.Equal(RegisterState.MaxOperations, _state.Operations.Length);
        Assert.Equal(Evaluation.Forgotten, Apply(1, RegisterCommand.Increment(1), since: 0).Kind);
        Assert.Equal(Evaluation.Forgotten, Apply(1, RegisterCommand.Increment(1), isRetry: true).Kind);
        Assert.Equal(Evaluation.Duplicate, Apply(2, RegisterCommand.Increment(1), since: 1).Kind);
        Assert.Equal($"{RegisterState.MaxOperations + 1}", Text());
    }

    [Fact]
    public void ARejectionOfARetry_IsRemembered()
    {
        Apply(1, RegisterCommand.Put("a"u8));
        Assert.Equal(Evaluation.Unchanged, Apply(2, RegisterCommand.CompareAndSwap("b"u8, "c"u8), isRetry: true).Kind);
        Apply(3, RegisterCommand.Put("b"u8));
        var late = Apply(2, RegisterCommand.CompareAndSwap("b"u8, "c"u8));
        Assert.Equal(Evaluation.Duplicate, late.Kind);
        Assert.Equal(RegisterStatus.ValueMismatch, RegisterReply.Decode(late.Reply).Status);
        Assert.Equal("b", Text());
    }

    [Fact]
    public void The_rejection_of_a_first_attempt_changes_nothing()
    {
        Apply(1, RegisterCommand.Put("a"u8));
        var before = _state;
        Apply(2, RegisterCommand.CompareAndSwap("b"u8, "c"u8));
        Assert.Same(before, _state);
    }

    [Fact]
    public void Versions_RiseOverDeleteAndRecreation()
    {
        Apply(1, RegisterCommand.Put("a"u8));
        Apply(2, RegisterCommand.Delete());
        Assert.True(_state.IsTombstone);
        Assert.Equal(3, Apply(3, RegisterCommand.Put("b"u8)).Version);
    }

    [Fact]
    public void A_recreated_register_starts_above_the_version_floor()
    {
        _state = RegisterState.Absent(41);
        Assert.Equal(42, Apply(1, RegisterCommand.Put("a"u8)).Version);
    }

    [Fact]
    public void A_retry_of_unknown_age_is_rejected_after_tombstones_were_collected()
    {
        _state = RegisterState.Absent(41);
        Assert.Equal(Evaluation.Forgotten, Apply(1, RegisterCommand.Increment(1), isRetry: true).Kind);
        Assert.Equal(Evaluation.Applied, Apply(1, RegisterCommand.Increment(1), isRetry: true, since: 42).Kind);
    }

    [Fact]
    public void AChangeWithoutAnOperationId_IsAnError() => Assert.Throws<InvalidOperationException>(
        () => new StateEvaluation(_state, _machine).Apply(new Command(OpId.None, RegisterCommand.Put("a"u8)), since: null));

    [Fact]
    public void A_batch_gives_the_same_result_as_its_commands_one_by_one() => Script.Sample(script =>
    {
        var batch = new StateEvaluation(RegisterState.Absent(0), _machine);
        var together = script.Select((body, i) => batch.Apply(Command((ulong)i % 7 + 1, body), since: null).Version).ToArray();
        _state = RegisterState.Absent(0);
        var apart = script.Select((body, i) => Apply((ulong)i % 7 + 1, body).Version).ToArray();
        return together.SequenceEqual(apart) && batch.Result().Encode().Span.SequenceEqual(_state.Encode().Span);
    }, threads: 1);

    [Fact]
    public void AState_SurvivesItsEncoding() => Script.Sample(script =>
    {
        _state = RegisterState.Absent(0);
        foreach (var (body, i) in script.Select((body, i) => (body, i)))
            Apply((ulong)i + 1, body);
        var decoded = RegisterState.Decode(_state.Encode());
        return decoded.Version == _state.Version
            && decoded.Exists == _state.Exists
            && decoded.Forgotten == _state.Forgotten
            && decoded.Content.Span.SequenceEqual(_state.Content.Span)
            && Describe(decoded).SequenceEqual(Describe(_state), StringComparer.Ordinal);
    }, threads: 1);

    [Fact]
    public void AShortenedState_IsRefused() => Script.Where(script => script.Length > 0).Sample(script =>
    {
        _state = RegisterState.Absent(0);
        foreach (var (body, i) in script.Select((body, i) => (body, i)))
            Apply((ulong)i + 1, body);
        var bytes = _state.Encode();
        for (var length = 1; length < bytes.Length; length++)
            Assert.Throws<FormatException>(() => RegisterState.Decode(bytes[..length]));
    }, threads: 1);

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_backup_restores_an_absent_register_with_its_operation_records(bool isOfThisCluster)
    {
        Apply(1, RegisterCommand.Increment(5));
        var backup = _state;
        _state = RegisterState.Absent(0);
        Restore(backup, isOfThisCluster);
        Assert.Equal(Evaluation.Duplicate, Apply(1, RegisterCommand.Increment(5)).Kind);
        Assert.Equal(("5", backup.Version), (Text(), _state.Version));
    }

    [Fact]
    public void A_backup_of_the_same_cluster_never_replaces_a_later_write_or_deletion()
    {
        Apply(1, RegisterCommand.Put("old"u8));
        var backup = _state;
        Apply(2, RegisterCommand.Put("new"u8));
        Restore(backup, isOfThisCluster: true);
        Assert.Equal("new", Text());
        Apply(3, RegisterCommand.Delete());
        Restore(backup, isOfThisCluster: true);
        Assert.False(_state.Exists);

        // After a tombstone is collected, only the version floor shows that the backup is older.
        _state = RegisterState.Absent(7);
        Restore(backup, isOfThisCluster: true);
        Assert.False(_state.Exists);
        Restore(backup, isOfThisCluster: false);
        Assert.Equal(("old", 8), (Text(), _state.Version));
    }

    [Fact]
    public void A_backup_of_another_cluster_does_not_replace_a_register_that_was_written_here()
    {
        for (ulong i = 1; i <= 5; i++)
            Apply(i, RegisterCommand.Put("backup"u8));
        var backup = _state;
        _state = RegisterState.Absent(0);
        Apply(1, RegisterCommand.Put("own"u8));
        Restore(backup, isOfThisCluster: false);
        Assert.Equal("own", Text());
        Apply(2, RegisterCommand.Delete());
        Restore(backup, isOfThisCluster: false);
        Assert.False(_state.Exists);
    }

    [Fact]
    public void ADamagedState_IsRefusedWithAReasonOrReadWithinItsLimits() =>
        Gen.Select(Gen.Byte.Array[1, 60], Gen.Int[0, 1]).Sample((bytes, format) =>
        {
            bytes[0] = (byte)format;
            try
            {
                var state = RegisterState.Decode(bytes);
                return state.Operations.Length <= RegisterState.MaxOperations && state.Content.Length <= bytes.Length;
            }
            catch (FormatException e)
            {
                return e.Message.Length > 0;
            }
        });

    private static Gen<byte[][]> Script { get; } = Gen.OneOf(
            Gen.Byte.Array[0, 5].Select(value => RegisterCommand.Put(value)),
            Gen.Int[-3, 3].Select(delta => RegisterCommand.Increment(delta)),
            Gen.Byte.Array[0, 5].Select(value => RegisterCommand.Append(value)),
            Gen.Const(RegisterCommand.Delete()),
            Gen.Const(RegisterCommand.Get()))
        .Array[0, 90];

    private static IEnumerable<string> Describe(RegisterState state) => state.Operations.ToArray().Select(
        operation => $"{operation.Id} {operation.Settled} {operation.Version} {Convert.ToHexString(operation.Reply.Span)}");

    private static Command Command(ulong sequence, byte[] body) => new(new OpId(9, sequence), body);

    private Evaluated Apply(ulong sequence, byte[] body, ulong settled = 0, bool isRetry = false, long? since = null)
    {
        var evaluation = new StateEvaluation(_state, _machine);
        var result = evaluation.Apply(Command(sequence, body) with { Settled = settled, IsRetry = isRetry }, since);
        _state = evaluation.Result();
        return result;
    }

    private void Restore(RegisterState backup, bool isOfThisCluster)
    {
        var evaluation = new StateEvaluation(_state, _machine);
        evaluation.Restore(backup, isOfThisCluster);
        _state = evaluation.Result();
    }

    private string Text() => Encoding.UTF8.GetString(_state.Content.Span);
}
