using System.CommandLine;
using ActorDist.Node.Capabilities.Backups;
using ActorDist.Node.Configuration;
using ActorDist.Node.Provisioning;

namespace ActorDist.Node;

/// <summary>The command line of the node process.</summary>
internal static class NodeCommand
{
    private static readonly Option<string?> Name = new("--name") { Description = "The node's name, e.g. n1; kept in its data directory." };
    private static readonly Option<string?> Host = new("--host") { Description = "The name or address that peers reach this node at." };
    private static readonly Option<string?> Bind = new("--bind")
    {
        Description = "The address to listen on for peers, if it differs from --host: 0.0.0.0 in a container or behind NAT.",
    };

    private static readonly Option<int?> Port = new("--port") { Description = "The port for peers." };
    private static readonly Option<int?> Http = new("--http") { Description = "The HTTP port; 0 picks a free one." };
    private static readonly Option<int?> Http2 = new("--http2") { Description = "The port for HTTP/2 without TLS; 0 picks a free one." };
    private static readonly Option<int?> Pbm = new("--pbm") { Description = "The pbm port; 0 picks a free one." };
    private static readonly Option<string[]> Seed = new("--seed")
    {
        Description = "A member to join through, as host:port; may be repeated. Give the same list to every node.",
        DefaultValueFactory = _ => [],
    };

    private static readonly Option<string?> Discovery = new("--discovery")
    {
        Description = "How to find peers: list (--seed), dns:NAME for a name that resolves to every machine, or kubernetes:SERVICE.",
    };

    private static readonly Option<int?> Replicas = new("--replicas")
    {
        Description = "The size of the initial replica set. The cluster bootstraps when this many nodes are up.",
    };

    private static readonly Option<string?> Config = new("--config")
    {
        Description = "A settings file of your own, such as actordist init writes; also ACTORDIST_CONFIG in the environment.",
    };

    private static readonly Option<string?> Data = new("--data") { Description = "The data directory: identity, storage, log." };
    private static readonly Option<string?> ClockSkew = new("--clock-skew")
    {
        Description = "A deliberate error of the last-write-wins clock: 250ms, -5s, at most a day either way.",
    };

    private static readonly Option<string> Profile = new("--profile")
    {
        Description = "The settings on top of actordist.conf: demo, production, lab, stage or debug.",
        DefaultValueFactory = _ => "production",
    };

    private static readonly Option<string[]> Set = new("--set")
    {
        Description = "A setting as path=value, which overrides all other sources. May be repeated.",
        DefaultValueFactory = _ => [],
    };

    private static readonly Option<bool> AwaitRestore = new("--await-restore")
    {
        Description = "Serve no data until 'pbm backup restore' has completed. Give it to every node of a cluster that replaces a lost one.",
    };

    /// <summary>The command, which reads the options and runs the node.</summary>
    /// <param name="run">Runs a node until it ends; the result is the process's exit code.</param>
    public static RootCommand Create(Func<NodeOptions, CancellationToken, Task<int>> run)
    {
        var command = new RootCommand(
            """
            One node of an ActorDist cluster.

            Examples:
              actordist --name n1 --port 4053 --http 8081 --http2 9081 --pbm 9110 --seed 127.0.0.1:4053 --seed 127.0.0.1:4054 --data ./n1
              actordist --name n2 --port 4054 --http 8082 --http2 9082 --pbm 9111 --seed 127.0.0.1:4053 --seed 127.0.0.1:4054 --data ./n2
              touch ./n1/bootstrap-permit                        (once, to let empty nodes form a new cluster)
              actordist --name n1 --data ./n1 --profile demo --set actordist.log.level=debug
              actordist --config /etc/actordist/node.conf        (written by actordist init, for several machines)

            Settings, later wins: actordist.conf, the profile, --config FILE, ACTORDIST__PATH__TO__SETTING in the environment, these options.
            Exit codes: 0 left the cluster, 1 failed while running, 2 could not start, 255 was downed by a command.
            """);
        Option[] options = [Name, Host, Bind, Port, Http, Http2, Pbm, Seed, Discovery, Replicas, Config, Data, ClockSkew, Profile, Set, AwaitRestore];
        foreach (var option in options)
        {
            command.Options.Add(option);
        }

        command.Options.OfType<VersionOption>().Single().Action = new PrintVersion();
        command.Subcommands.Add(InitCommand.Create());
        command.Subcommands.Add(BackupCommand.Create());
        command.Subcommands.Add(CheckCommand.Create(options, Read));
        command.Subcommands.Add(Recovery.RecoverCommand.Create(options.Where(option => option != AwaitRestore), Read));
        command.SetAction((parsed, cancellation) => run(Read(parsed), cancellation));
        return command;
    }

    /// <summary>
    /// Runs the command and leaves SIGTERM and SIGINT to the node. System.CommandLine's own signal handler races with a fast shutdown,
    /// which makes the process exit with 134 instead of 0.
    /// </summary>
    public static Task<int> InvokeAsync(RootCommand command, IReadOnlyList<string> arguments) =>
        command.Parse(arguments).InvokeAsync(new InvocationConfiguration { ProcessTerminationTimeout = null });

    private static NodeOptions Read(ParseResult parsed) => new()
    {
        Name = parsed.GetValue(Name),
        Host = parsed.GetValue(Host),
        Bind = parsed.GetValue(Bind),
        Port = parsed.GetValue(Port),
        Http = parsed.GetValue(Http),
        Http2 = parsed.GetValue(Http2),
        Pbm = parsed.GetValue(Pbm),
        Seeds = parsed.GetValue(Seed)!,
        Discovery = parsed.GetValue(Discovery),
        Replicas = parsed.GetValue(Replicas),
        Config = parsed.GetValue(Config),
        Data = parsed.GetValue(Data),
        ClockSkew = parsed.GetValue(ClockSkew),
        Profile = parsed.GetValue(Profile)!,
        Overrides = parsed.GetValue(AwaitRestore) ? ["actordist.registers.await-restore=on", .. parsed.GetValue(Set)!] : parsed.GetValue(Set)!,
    };
}
