using System.CommandLine;
using ActorDist.Harness.Commands;
using ActorDist.Harness.Processes;
using ActorDist.Testbed.Processes;

namespace ActorDist.Lab.Cloud.Servers;

/// <summary>The options for real servers that <c>cluster up</c> and <c>lab cloud</c> share.</summary>
internal sealed class RealServerOptions
{
    public Option<bool> Enabled { get; } = new("--real-servers")
    {
        Description = "Run each server of the local cloud as a web server process, behind a load balancer.",
    };

    public Option<string?> Program { get; } = new("--server-program")
    {
        Description = "The command that each real server runs, without a shell. It must stay in the foreground and listen on "
            + "127.0.0.1 at {port}, which is also in PORT and ASPNETCORE_URLS. "
            + "Example: \"python3 -m http.server {port} -b 127.0.0.1\". Default: the built-in web server.",
    };

    public Option<int> Limit { get; } = BoundedOption.Number(
        "--max-servers", "The maximum number of real servers in all groups together.", RealServerSpec.DefaultLimit, 1, 1000);

    /// <summary>Returns the choices, or null for simulated servers.</summary>
    /// <exception cref="ClusterException">The program does not exist, or an option would have no effect.</exception>
    public RealServerSpec? Read(ParseResult parsed, int balancerPort, string directory = ".")
    {
        if (!parsed.GetValue(Enabled))
        {
            return Array.Find<Option>([Program, Limit], option => parsed.GetResult(option) is { Implicit: false }) is { } given
                ? throw new ClusterException($"{given.Name} applies only to real servers. Add {Enabled.Name}.")
                : null;
        }

        if (!Directory.Exists(directory))
            throw new ClusterException($"The servers' working directory '{directory}' does not exist. Create it, or choose another.");
        var spec = new RealServerSpec(parsed.GetValue(Program), Path.GetFullPath(directory), parsed.GetValue(Limit), balancerPort);
        _ = ServerProgram.Of(spec);
        return spec;
    }

    /// <summary>Compares each option with the choices of an existing cloud.</summary>
    public (Option Option, bool IsInEffect)[] Compare(ParseResult parsed, RealServerSpec? kept) =>
    [
        (Enabled, parsed.GetValue(Enabled) == (kept is not null)),
        (Program, string.Equals(parsed.GetValue(Program), kept?.Program, StringComparison.Ordinal)),
        (Limit, parsed.GetValue(Limit) == kept?.Limit),
    ];
}
