using System.Text;
using ActorDist.Cluster.Commands;
using ActorDist.Core.Consensus;
using ActorDist.Core.Quorum;
using ActorDist.Core.Quorum.Placing;
using ActorDist.Management.Commands;
using Akka.Actor;

namespace ActorDist.Cluster.Quorum.Palettes;

/// <summary>Handles the commands of <see cref="QuorumPalette"/>.</summary>
internal sealed class QuorumCommands : CommandHandlerActor
{
    private static readonly TimeSpan LongestTimeout = TimeSpan.FromMinutes(1);
    private readonly IQuorum _quorum;
    private readonly IQuorumReplicas _replicas;

    public QuorumCommands(IQuorum quorum, IQuorumReplicas replicas)
        : base(QuorumPalette.Definition)
    {
        (_quorum, _replicas) = (quorum, replicas);
        Process("get", (_, arguments) =>
        {
            var key = Key(arguments);
            Answer(quorum.GetAsync(key, Reading(arguments)), outcome => QuorumRows.Values(key, outcome, replicas.Ring));
        });
        Process("put", (_, arguments) =>
        {
            var key = Key(arguments);
            Answer(
                quorum.PutAsync(key, Bytes(arguments.Required("value")), Token(arguments), Writing(arguments)),
                outcome => QuorumRows.Written(key, outcome, "written", replicas.Ring));
        });
        Process("delete", (_, arguments) =>
        {
            var key = Key(arguments);
            Answer(
                quorum.DeleteAsync(key, Token(arguments), Writing(arguments)),
                outcome => QuorumRows.Written(key, outcome, "deleted", replicas.Ring));
        });
        Process("siblings", (_, arguments) => Answer(SiblingsAsync(Key(arguments), Reading(arguments)), response => response));
        Process("resolve", (_, arguments) => Resolve(arguments));
        Process("repair", _ => Answer(replicas.RepairAsync(), repairs => QuorumRows.Repairs(repairs, replicas)));
        Process("hints", _ => Answer(replicas.SurveyAsync(), QuorumRows.Hints));
        Process("preflist", (_, arguments) => Preflist(Key(arguments)));
        Process("stat", _ => Answer(replicas.SurveyAsync(), QuorumRows.Reports));
    }

    private static ErroredCommandResponse Failure(Exception e) => new(e.Message);

    private static QuorumKey Key(CommandArguments arguments) =>
        QuorumKey.TryParse(arguments.Required("key"), out var key, out var error) ? key : throw new CommandRefusedException(error);

    private static byte[] Bytes(string text) => Encoding.UTF8.GetBytes(text);

    private static ContextToken? Token(CommandArguments arguments) =>
        arguments.ArgumentValue("context") is { } text ? Parsed(text, ContextToken.Parse) : null;

    private static T Parsed<T>(string text, Func<string, T> parse)
    {
        try
        {
            return parse(text);
        }
        catch (FormatException e)
        {
            throw new CommandRefusedException(e.Message);
        }
    }

    private static QuorumOptions Reading(CommandArguments arguments) => Common(arguments) with
    {
        R = Size(arguments, "r"),
        PR = Size(arguments, "pr"),
        BlockingRepair = arguments.Has("blocking-repair") ? true : null,
    };

    private static QuorumOptions Writing(CommandArguments arguments) =>
        Common(arguments) with { W = Size(arguments, "w"), PW = Size(arguments, "pw") };

    private static QuorumOptions Common(CommandArguments arguments)
    {
        if (arguments.Has("sloppy") && arguments.Has("strict"))
            throw new CommandRefusedException("--sloppy and --strict exclude each other; give one");
        return new QuorumOptions
        {
            N = arguments.ArgumentValue("n") is null ? null : arguments.Integer("n", 1, ReplicaRing.MaxMembers),
            Sloppy = arguments.Has("sloppy") ? true : arguments.Has("strict") ? false : null,
            Timeout = arguments.ArgumentValue("timeout") is null
                ? null
                : arguments.Duration("timeout", TimeSpan.FromMilliseconds(1), LongestTimeout),
            Session = arguments.ArgumentValue("session") is { } session ? Parsed(session, SessionToken.Parse) : null,
        };
    }

    private static QuorumSize Size(CommandArguments arguments, string name)
    {
        try
        {
            return arguments.ArgumentValue(name) is { } text ? QuorumSize.Parse(text) : QuorumSize.Default;
        }
        catch (FormatException e)
        {
            throw new CommandRefusedException($"{name}: {e.Message}");
        }
    }

    private void Answer<T>(Task<T> task, Func<T, CommandResponse> response) => _ = task.PipeTo(Sender, Self, response, Failure);

    private async Task<CommandResponse> SiblingsAsync(QuorumKey key, QuorumOptions options)
    {
        var outcome = await _quorum.GetAsync(key, options);
        return QuorumRows.Siblings(key, outcome, await _replicas.InspectAsync(key), _replicas.Ring);
    }

    private void Resolve(CommandArguments arguments)
    {
        var key = Key(arguments);
        var resolution = Resolution.Of(arguments, Token(arguments));
        var reading = Common(arguments) with { R = Size(arguments, "r") };
        Answer(ResolveAsync(key, resolution, reading, Writing(arguments)), response => response);
    }

    private async Task<CommandResponse> ResolveAsync(QuorumKey key, Resolution resolution, QuorumOptions reading, QuorumOptions writing)
    {
        var ring = _replicas.Ring;
        var current = await _quorum.GetAsync(key, reading);
        if (current.Kind != OutcomeKind.Done || current.Siblings.Count == 0)
            return QuorumRows.Values(key, current, ring);
        if (!resolution.HasSeen(current, ring))
            return QuorumRows.Changed(key, current, ring);
        if (resolution.ValueFrom(current, ring) is not { } value)
        {
            var error = RowText.Of($"{key} has no sibling '{resolution.Pick}'; see quorum get -k {key}");
            return new ErroredCommandResponse(error) { Fault = CommandFault.Refused };
        }

        // A put that arrives after the read is not in this context, so it stays as a sibling.
        var written = await _quorum.PutAsync(key, value, current.Context, writing with { Session = current.Session });
        return QuorumRows.Written(key, written, $"resolved {current.Siblings.Count} siblings", ring);
    }

    private void Preflist(QuorumKey key)
    {
        if (_replicas.WaitingFor is { } reason)
            throw new CommandRefusedException(reason);
        Sender.Tell(QuorumRows.Preflist(key, _replicas.PreferenceList(key)));
    }
}
