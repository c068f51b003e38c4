using System.Globalization;
using System.Text;
using ActorDist.Cluster.Commands;
using ActorDist.Core.Consensus;
using ActorDist.Core.StateMachines.Registers;
using ActorDist.Management.Commands;
using Akka.Actor;

namespace ActorDist.Cluster.Registers.Palettes;

/// <summary>Handles the commands of <see cref="RegisterPalette"/>.</summary>
internal sealed class RegisterCommands : CommandHandlerActor
{
    public RegisterCommands(IRegisters registers, IReplicas replicas, RegisterQueries? queries)
        : base(RegisterPalette.Definition)
    {
        Process("get", (_, arguments) => Answer(
            Key(arguments),
            name => registers.GetAsync(name, arguments.Has("stale") ? ReadMode.Stale : ReadMode.Linearizable),
            said: null));
        Process("put", (_, arguments) => Answer(
            Key(arguments),
            name => registers.PutAsync(name, Bytes(arguments, "value"), IfVersion(arguments), Id(arguments)),
            _ => "written"));
        Process("cas", (_, arguments) => Answer(
            Key(arguments),
            name => registers.CompareAndSwapAsync(name, Bytes(arguments, "expected"), Bytes(arguments, "value"), Id(arguments)),
            _ => "swapped"));
        Process("incr", (_, arguments) => Answer(
            Key(arguments),
            name => NamedAsync(registers, name, registers.IncrementAsync(name, arguments.Number("delta"), Id(arguments))),
            result => result.Number.ToString(CultureInfo.InvariantCulture)));
        Process("append", (_, arguments) => Answer(
            Key(arguments),
            name => registers.AppendAsync(name, Bytes(arguments, "value"), Id(arguments)),
            result => $"{result.Number} bytes"));
        Process("delete", (_, arguments) => Answer(
            Key(arguments),
            name => registers.DeleteAsync(name, IfVersion(arguments), Id(arguments)),
            _ => "deleted"));
        Process("stat", (_, arguments) => Inspect(replicas, Key(arguments)));
        if (queries is null)
            return;
        Process("list", (_, arguments) => List(queries, arguments));
        Process("watch", (_, arguments) => Context.ActorOf(RegisterTail.Props(
            Sender,
            queries,
            NameOf(Key(arguments)),
            arguments.Has("after") ? arguments.Number("after", minimum: 0) : null,
            arguments.Has("count") ? arguments.Number("count", minimum: 1) : long.MaxValue)));
    }

    private static string NameOf(RegisterKey key) => key.Text[(RegisterStateMachine.KindName.Length + 1)..];

    private void List(RegisterQueries queries, CommandArguments arguments)
    {
        var (prefix, after) = (arguments.ArgumentValue("prefix") ?? "", arguments.ArgumentValue("after") ?? "");
        _ = queries.ListAsync(prefix, after, arguments.Integer("limit", 1, RegisterQueries.MaxLimit), CancellationToken.None)
            .PipeTo(Sender, Self, page => RegisterRows.Listing(page, withValues: !arguments.Has("keys-only")), Failure);
    }

    private void Inspect(IReplicas replicas, RegisterKey key) => _ = replicas.InspectAsync(key).PipeTo(
        Sender, Self, inspections => RegisterRows.Inspection(key, inspections, replicas.View), Failure);

    private void Answer(RegisterKey key, Func<string, Task<RegisterResult>> operation, Func<RegisterResult, string>? said)
    {
        var name = NameOf(key);
        _ = operation(name).PipeTo(Sender, Self, result => RegisterRows.Result(name, result, said), Failure);
    }

    /// <summary>If the register is not a number, reads its value to explain why.</summary>
    private static async Task<RegisterResult> NamedAsync(IRegisters registers, string name, Task<RegisterResult> increment)
    {
        var result = await increment;
        return result is { Outcome: OutcomeKind.Done, Status: RegisterStatus.NotANumber }
            ? result with { Error = NumberText.Fault((await registers.GetAsync(name, ReadMode.Linearizable)).Value.Span) }
            : result;
    }

    private static ErroredCommandResponse Failure(Exception e) => new(e.Message);

    private static RegisterKey Key(CommandArguments arguments) =>
        RegisterKey.TryParse($"{RegisterStateMachine.KindName}/{arguments.Required("key")}", out var key, out var error)
            ? key
            : throw new CommandRefusedException(error);

    private static byte[] Bytes(CommandArguments arguments, string name) => Encoding.UTF8.GetBytes(arguments.Required(name));

    private static string? Id(CommandArguments arguments) => arguments.IdempotencyKey("id") switch
    {
        "" => throw new CommandRefusedException("'id' is empty; omit it or pass an idempotency key"),
        var id => id,
    };

    private static long? IfVersion(CommandArguments arguments) =>
        arguments.ArgumentValue("version") is null ? null : arguments.Number("version", 0);
}
