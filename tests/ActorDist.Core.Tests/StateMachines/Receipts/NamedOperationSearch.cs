using System.Text;
using ActorDist.Core.StateMachines;
using ActorDist.Core.StateMachines.Registers;

namespace ActorDist.Core.Tests.StateMachines.Receipts;

/// <summary>
/// Explores every interleaving at one register of two copies of a keyed increment, other keyed operations, and two writers of idempotency
/// records. Each step is one atomic read or write, as under consensus, and a copy may pause between any two.
/// </summary>
internal sealed class NamedOperationSearch(bool trustsItsLook)
{
    private static readonly RegisterStateMachine Machine = new();
    private static readonly OpId Named = new(7, 7);

    private enum At
    {
        Present,
        Look,
        Done,
    }

    public int States { get; private set; }

    /// <summary>Describes a run in which the increment applied twice or got two different replies. Null if there is none.</summary>
    public string? Run()
    {
        var first = new World(
            Filled(), "", new Copy(At.Present, null, 0), new Copy(At.Present, null, 0), Others: 0, new Mover(0, ""), new Mover(0, ""));
        var (seen, left) = (new HashSet<string>(StringComparer.Ordinal), new Stack<World>([first]));
        while (left.TryPop(out var world))
        {
            if (!seen.Add(world.Print()))
                continue;
            if (Fault(world) is { } fault)
                return fault;
            foreach (var next in Steps(world))
                left.Push(next);
        }

        States = seen.Count;
        return null;
    }

    /// <summary>A register that can hold one more keyed operation.</summary>
    private static RegisterState Filled()
    {
        var state = RegisterState.Absent(0);
        for (var i = 1; i < RegisterState.MaxKeyedOperations; i++)
            (state, _) = Apply(state, new OpId(100, (ulong)i), RegisterCommand.Append("."u8), null);
        return state;
    }

    private static (RegisterState State, Evaluated Answer) Apply(RegisterState state, OpId id, byte[] body, long? releases)
    {
        var evaluation = new StateEvaluation(state, Machine);
        var command = new Command(id, body) { Settled = KeyedRequest.Of(body), IsRetry = true, Releases = releases };
        var answer = evaluation.Apply(command, since: null);
        return (evaluation.Result(), answer);
    }

    private static string? Fault(World world)
    {
        var times = world.Content.Count(unit => unit == 'x');
        if (times > 1)
            return $"applied {times} times";
        return world.A.At == At.Done && world.B.At == At.Done && world.A.Answer != world.B.Answer
            ? $"answered {world.A.Answer} and {world.B.Answer}"
            : null;
    }

    private IEnumerable<World> Steps(World world)
    {
        foreach (var (next, copy) in Step(world, world.A))
            yield return next with { A = copy };
        foreach (var (next, copy) in Step(world, world.B))
            yield return next with { B = copy };
        if (world.Others < 2)
        {
            var (state, answer) = Apply(world.State, new OpId(200, (ulong)world.Others + 1), RegisterCommand.Append("."u8), world.State.Releases);
            if (answer.Kind == Evaluation.Applied)
                yield return world with { State = state, Others = world.Others + 1 };
        }

        foreach (var (next, mover) in Move(world, world.C))
            yield return next with { C = mover };
        foreach (var (next, mover) in Move(world, world.D))
            yield return next with { D = mover };
    }

    private IEnumerable<(World World, Copy Copy)> Step(World world, Copy copy)
    {
        switch (copy.At)
        {
            case At.Present:
                var (state, answer) = Apply(world.State, Named, RegisterCommand.Append("x"u8), trustsItsLook ? copy.Releases : LateToken(world, copy));
                if (answer.Kind is Evaluation.Applied or Evaluation.Duplicate)
                    yield return (world with { State = state }, copy with { At = At.Done, Answer = RegisterReply.Decode(answer.Reply).Number });
                else if (answer.Kind == Evaluation.LookAgain)
                    yield return (world, new Copy(At.Look, world.State.Releases, 0));
                break;
            case At.Look:
                yield return world.KeyRecord.Length > 0
                    ? (world, copy with { At = At.Done, Answer = long.Parse(world.KeyRecord, System.Globalization.CultureInfo.InvariantCulture) })
                    : (world, copy with { At = At.Present });
                break;
        }
    }

    /// <summary>A deliberate bug: the copy reads the release count when it submits the operation, instead of before its lookup.</summary>
    private static long? LateToken(World world, Copy copy) => copy.Releases is null ? null : world.State.Releases;

    /// <summary>Reads the register's keyed operations, writes their idempotency records, and releases them.</summary>
    private static IEnumerable<(World World, Mover Mover)> Move(World world, Mover mover)
    {
        switch (mover.At)
        {
            case 0:
                var named = world.State.Keyed.FirstOrDefault(operation => operation.Id == Named);
                var reply = named.Id == Named ? $"{RegisterReply.Decode(named.Reply).Number}" : "";
                yield return (world, new Mover(1, reply));
                break;
            case 1:
                yield return (world with { KeyRecord = world.KeyRecord.Length > 0 ? world.KeyRecord : mover.Reply }, mover with { At = 2 });
                break;
            case 2:
                var evaluation = new StateEvaluation(world.State, Machine);
                var others = Enumerable.Range(1, RegisterState.MaxKeyedOperations).Select(i => new OpId(100, (ulong)i));
                evaluation.Release([.. others, .. mover.Reply.Length > 0 ? (OpId[])[Named] : []]);
                yield return (world with { State = evaluation.Result() }, mover with { At = 3 });
                break;
        }
    }

    private sealed record Copy(At At, long? Releases, long Answer);

    private sealed record Mover(int At, string Reply);

    private sealed record World(RegisterState State, string KeyRecord, Copy A, Copy B, int Others, Mover C, Mover D)
    {
        public string Content => Encoding.UTF8.GetString(State.Content.Span);

        public string Print() => $"{Convert.ToHexString(State.Encode().Span)} {KeyRecord} {A} {B} {Others} {C} {D}";
    }
}
