using System.Text;
using System.Text.Unicode;
using ActorDist.Cluster.Commands;
using ActorDist.Cluster.Registers;
using ActorDist.Cluster.Registers.Palettes;
using ActorDist.Core;
using ActorDist.Core.Consensus;
using ActorDist.Core.StateMachines.Registers;
using ActorDist.Core.Transactions;
using ActorDist.Management.Commands;
using Akka.Actor;

namespace ActorDist.Cluster.Transactions.Palettes;

/// <summary>Handles the commands of <see cref="TransactionPalette"/>.</summary>
internal sealed class TransactionCommands : CommandHandlerActor
{
    public TransactionCommands(ITransactions transactions, IConsensus consensus)
        : base(TransactionPalette.Definition)
    {
        Process("run", (_, arguments) => Answer(RunAsync(transactions, RequestOf(arguments), arguments.Has("fail"), Sender)));
        Process("show", (_, arguments) => Answer(FindAsync(transactions, arguments.Required("name"))));
        Process("locks", (_, arguments) => Answer(ShowAsync(consensus, arguments.Required("key"))));
    }

    private static TransactionRequest RequestOf(CommandArguments arguments)
    {
        try
        {
            var request = new TransactionRequest(
                Parse(arguments, "compare", TransactionText.Conditions),
                Parse(arguments, "then", TransactionText.Steps),
                Parse(arguments, "else", TransactionText.Steps))
            {
                Isolation = arguments.ArgumentValue("isolation") is { } isolation ? IsolationLevels.Parse(isolation) : default,
                Reads = Parse(arguments, "read", TransactionText.Reads),
                Timestamp = arguments.ArgumentValue("clock-bound") is not { } text ? null
                    : DurationText.TryParse(text, out var bound) ? new CommitTimestamp(bound)
                    : throw new FormatException($"--clock-bound must be a duration such as 20ms, not '{text}'"),
            };
            return request with { Name = arguments.IdempotencyKey("id", request.NeedsKey) };
        }
        catch (FormatException e)
        {
            throw new CommandRefusedException(e.Message);
        }
    }

    private static T Parse<T>(CommandArguments arguments, string name, Func<string, T> parse)
    {
        try
        {
            return parse(arguments.ArgumentValue(name) ?? "");
        }
        catch (FormatException e)
        {
            throw new CommandRefusedException($"--{name}, {e.Message}");
        }
    }

    private static async Task<CommandResponse> RunAsync(
        ITransactions transactions, TransactionRequest request, bool failsIfFalse, IActorRef client)
    {
        var answer = await transactions.ExecuteAsync(request);
        var row = Row(answer);
        if (row.IsError || answer.Succeeded || !failsIfFalse)
            return row;

        // The output is the same as without --fail. An error without text only sets the exit code.
        client.Tell(new CommandResponse(row.Msg, final: false, data: row.Data));
        return new ErroredCommandResponse("") { Fault = CommandFault.Refused };
    }

    private static async Task<CommandResponse> FindAsync(ITransactions transactions, string name)
    {
        if (await transactions.FindAsync(name) is { } answer)
            return Row(answer);
        var error = $"{name} | no transaction with this name has committed, or its record has expired";
        return new ErroredCommandResponse(error) { Fault = CommandFault.Absent };
    }

    private void Answer(Task<CommandResponse> answer) =>
        _ = answer.PipeTo(Sender, Self, failure: e => new ErroredCommandResponse(e.Message));

    private static CommandResponse Row(TransactionAnswer answer)
    {
        var data = new
        {
            Outcome = answer.Outcome.ToString().ToLowerInvariant(),
            answer.Succeeded,
            Responses = answer.Responses.Select(response => new
            {
                response.Key,
                response.Exists,
                Value = Utf8.IsValid(response.Value.Span) ? Encoding.UTF8.GetString(response.Value.Span) : null,
                Base64 = Utf8.IsValid(response.Value.Span) ? null : Convert.ToBase64String(response.Value.Span),
                response.Version,
            }).ToArray(),
            Repeated = answer.IsRepeated,
            answer.Timestamp,
            answer.Error,
        };
        if (answer.Outcome != OutcomeKind.Done)
            return new ErroredCommandResponse($"{data.Outcome} | {answer.Error}", data: data) { Fault = CommandFaults.Of(answer.Outcome) };

        var head = answer.Succeeded ? "succeeded" : "compared otherwise";
        if (answer.IsRepeated)
            head += " | answered before";
        if (answer.Timestamp is { } timestamp)
            head += $" | at {timestamp}";
        return new CommandResponse(
            string.Join('\n', answer.Responses.Select(response => $"{response.Key} | {Describe(response)}").Prepend(head)), data: data);
    }

    private static string Describe(TransactionResponse response)
    {
        if (!response.Exists)
            return "absent";
        var value = response.Value.IsEmpty ? "done" : ValueText.Of(response.Value.Span);
        return $"{value} | version {response.Version}";
    }

    /// <summary>
    /// Shows a register's transaction locks. It uses a stale read, because a linearizable one would wait for the write lock to be released.
    /// </summary>
    private static async Task<CommandResponse> ShowAsync(IConsensus consensus, string name)
    {
        var key = new RegisterKey(RegisterStateMachine.KindName, name);
        var outcome = (await consensus.ExecuteAsync(key, RegisterCommand.Get(), new OperationOptions(ReadMode.Stale))).Outcome;
        if (outcome.Kind != OutcomeKind.Done)
            return new ErroredCommandResponse($"{name} | {outcome.Reason}");
        var locks = outcome.State?.Locks;
        var held = (locks?.Writer is { } writer ? [writer] : locks?.Readers ?? []).Select(held => new
        {
            Transaction = $"{held.Transaction}",
            Writes = held.Write is not null,
            Registers = held.Participants.Select(participant => participant.Key).ToArray(),
        }).ToArray();
        var rows =
            from holder in held
            let access = holder.Writes ? "writes" : "has read"
            select $"{name} | {holder.Transaction} | {access} | {string.Join(", ", holder.Registers)}";
        return new CommandResponse(string.Join('\n', rows.DefaultIfEmpty($"{name} | no transaction")), data: held);
    }
}
