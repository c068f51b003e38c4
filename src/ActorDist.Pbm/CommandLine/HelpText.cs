using System.Text;
using ActorDist.Pbm.Protocol;

namespace ActorDist.Pbm.CommandLine;

/// <summary>Help at each level: pbm itself (needs no node), the palettes of a node, one palette, one command.</summary>
internal static class HelpText
{
    private const string CommonCommands = """
        Common commands:
          autoscale submit -i order-1 -g web -c 2   add two servers, once per ID
          autoscale owner -i order-1                the shard and node of a request
          autoscale groups                          the groups and their sizes
          cluster show                              the members
          cluster doctor                            what is broken, and how to repair it
          cluster-sharding region-stats -r request  the shards on each node
          top                                       all nodes, live
          register put -k color -v green            write by consensus
          quorum put -k cart/ada -v milk --trace    write to a quorum, show the messages
        """;

    /// <summary>The answer to <c>pbm help</c>. It needs no node and fits on one screen.</summary>
    public const string Overview = $"""
        Usage: pbm [NODE] PALETTE COMMAND [SWITCHES], or just pbm for a prompt

        {CommonCommands}

        Palettes of an ActorDist node:
          Scaling     autoscale, cloud
          Cluster     cluster, cluster-sharding, events, fault, overview, phi, replicas
          Data        register, txn, recipe, quorum, crdt, names, backup
          One node    actor, log, system

        pbm help PALETTE [COMMAND] lists commands and switches.
        pbm --help lists options and exit codes.

        """;

    public const string General = """
        pbm: the command line of ActorDist

        Usage:
          pbm [host:port]                             interactive session; Tab completes, `help` lists, `exit` leaves
          pbm [host:port] PALETTE COMMAND [SWITCHES]  run one command
          pbm [host:port] top [-i 1s]                 show a live overview of all nodes until Ctrl+C
          pbm [host:port] -f FILE                     run a file with one command per line; - is standard input
          pbm help [PALETTE [COMMAND]]                list the palettes, or show help for the node's commands

        The node is host:port or a name such as n2, else the environment's PBM_ADDRESS, else the first node
        that answers in the local cluster ($ACTORDIST_HOME, else .actordist, else the only one started).
        Without a local cluster, pbm uses 127.0.0.1:9110. It never sends a change twice, and never
        moves a command such as `cluster leave` to another node. The prompt and watches outlive their node.
        pbm downloads the list of commands from the node.

        Passing values to a command's switches:
          -v X, -v=X         the value is X, even if it starts with a hyphen
          -v@FILE, -v@-      the value is the text of a file, or of standard input
          --wait=false       turn a flag off

        Options (also accepted after the command, up to --, unless it has a switch of the same name):
          --json             print JSON: one line per result
          --format FORMAT    table (the default on a terminal) or rows (in a pipe); or set PBM_FORMAT
          --all              ask every node of the cluster; each line begins with the node's name
          --outcomes         use exit codes 5 to 7 (or set PBM_OUTCOMES=1)
          --watch[=SECONDS]  repeat the command at this interval (default 2)
          --timeout SECONDS  give up after this long (default 30; none for commands that stream)
          --token TOKEN      the node's token (default: ACTORDIST_TOKEN, or the first in ACTORDIST_TOKEN_FILE)
          -f, --file FILE    run one command per line and stop at the first failure; # begins a comment
          --help             help for a palette or command, for example `pbm cluster leave --help`
          --version          the version of pbm

        Exit codes:
          0  ok; also when Ctrl+C ended a stream
          1  the command failed
          2  the command line is wrong
          3  cannot connect, or the connection was lost
          4  timed out
        With --outcomes, these replace 1 if the node reports the outcome:
          5  not found
          6  refused, or certainly without effect
          7  unknown: it may or may not have been done

        Examples:
          pbm cluster show
          pbm cluster doctor
          pbm 127.0.0.1:9111 cluster leave --wait
          pbm --all --json phi show
          pbm --watch autoscale state -g acme/web
          pbm cluster-sharding find-entity -r request -e req-17
          pbm register put -k motd -v@/etc/motd
          echo 'cluster show' | pbm

        """;

    public static string Of(IReadOnlyList<PbmFrames.Palette> palettes)
    {
        var text = new StringBuilder(palettes.Any(palette => palette.Name is "autoscale") ? $"{CommonCommands}\n\n" : "");
        text.Append("Palettes of this node:\n");
        var width = palettes.Max(p => p.Name.Length);
        foreach (var palette in palettes)
            text.Append($"  {palette.Name.PadRight(width)}  {palette.Description}\n");
        return text.Append("\n`help PALETTE` lists its commands, `help PALETTE COMMAND` the switches. Example: help cluster leave\n").ToString();
    }

    public static string Of(PbmFrames.Palette palette)
    {
        var text = new StringBuilder($"{palette.Name}: {palette.Description}\n\nCommands:\n");
        var width = palette.Commands.Max(c => c.Name.Length);
        foreach (var command in palette.Commands)
            text.Append($"  {command.Name.PadRight(width)}  {command.Description}\n");
        return text.Append($"\nExample:\n  pbm {palette.Name} {Example(palette, palette.Commands[0])}\n").ToString();
    }

    public static string Of(PbmFrames.Palette palette, PbmFrames.Command command)
    {
        var text = new StringBuilder($"{palette.Name} {command.Name}: {command.Description}\n\n");
        text.Append($"Usage: pbm {palette.Name} {command.Name}{Hint(command, [])}\n");
        if (command.Arguments.Count > 0)
        {
            text.Append("\nSwitches:\n");
            var width = command.Arguments.Max(a => Spelling(a).Length);
            foreach (var argument in command.Arguments)
            {
                text.Append($"  {Spelling(argument).PadRight(width)}  {argument.Description}");
                text.Append(argument.Mandatory ? " (mandatory)" : "");
                text.Append(argument.Multiple ? " (may be repeated)" : "");
                if (argument.Values is [{ Length: > 0 } value, ..])
                    text.Append(argument.Mandatory ? $", such as {value}" : $" (default {value})");
                text.Append('\n');
            }
        }

        text.Append(command.Streaming ? "\nCtrl+C ends it.\n" : "");
        return text.Append($"\nExample:\n  pbm {palette.Name} {Example(palette, command)}\n").ToString();
    }

    /// <summary>Lists the switches that can still be given, each after a space, as in <c> -r &lt;region&gt; [--wait]</c>.</summary>
    public static string Hint(PbmFrames.Command command, IReadOnlyCollection<string> given)
    {
        var hint = new StringBuilder();
        foreach (var argument in command.Arguments)
        {
            if (!argument.Multiple && argument.Switches.Any(given.Contains))
                continue;
            var use = argument.Flag ? argument.Switches[0] : $"{argument.Switches[0]} <{argument.Name}>";
            hint.Append(argument.Mandatory ? $" {use}" : $" [{use}]");
        }

        return hint.ToString();
    }

    private static string Example(PbmFrames.Palette palette, PbmFrames.Command command)
    {
        // If a command needs one of several optional switches, its description ends with an example. Use that.
        if (!command.Arguments.Any(a => a.Mandatory) && command.Description.Split($": {palette.Name} {command.Name} ") is [_, var switches])
            return $"{command.Name} {switches}";
        var example = new StringBuilder(command.Name);
        foreach (var argument in command.Arguments.Where(a => a.Mandatory || a.Values.Count > 0))
            example.Append($" {argument.Switches[0]}{(argument.Flag ? "" : $" {Value(argument)}")}");
        return example.ToString();
    }

    private static string Value(PbmFrames.Argument argument) =>
        argument.Values.FirstOrDefault(value => value.Length > 0) ?? argument.Name.ToUpperInvariant();

    /// <summary>Omits <c>-K</c> beside <c>-k</c>. Both still work.</summary>
    private static string Spelling(PbmFrames.Argument argument) =>
        string.Join(", ", argument.Switches.Distinct(StringComparer.OrdinalIgnoreCase));
}
