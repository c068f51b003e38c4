using System.CommandLine;
using System.Security.Cryptography;
using ActorDist.Cluster.Membership;
using ActorDist.Node.Configuration;
using ActorDist.Node.Hosting;
using Akka.Configuration;

namespace ActorDist.Node.Provisioning;

/// <summary><c>actordist init</c>: settings, certificates and a token for every machine of a cluster.</summary>
internal static class InitCommand
{
    private static readonly Option<string[]> Nodes = new("--node")
    {
        Description = "A node as NAME=HOST, with the DNS name or IP address that its peers connect to. Repeat it for each node.",
        DefaultValueFactory = _ => [],
    };

    private static readonly Option<string[]> Retire = new("--retire")
    {
        Description = "A node that is gone for good. It leaves every seed list, and its name and host can be reused. May be repeated.",
        DefaultValueFactory = _ => [],
    };

    private static readonly Option<string> Folder = new("--folder")
    {
        Description = "The output folder. It gets one folder per node and one for the CA.",
        DefaultValueFactory = _ => "actordist-cluster",
    };

    private static readonly Option<string> Data = new("--data")
    {
        Description = "The data directory, relative to node.conf. Services use /var/lib/actordist. Added nodes inherit it.",
        DefaultValueFactory = _ => "data",
    };

    private static readonly Option<bool> Renew = new("--renew") { Description = "Issue new certificates for all nodes in the folder." };

    private static readonly Option<string[]> Names = new("--san")
    {
        Description = "Another name or address for every certificate, such as a load balancer's. May be repeated. Later runs keep it.",
        DefaultValueFactory = _ => [],
    };

    private static readonly Option<bool> DualStack = new("--dual-stack")
    {
        Description = "Listen on IPv6 as well as IPv4. An IPv6 address in --node implies it for that node. Added nodes inherit it.",
    };

    private static readonly Option<string?> Kubernetes = new("--kubernetes")
    {
        Description = "The namespace of a Kubernetes deployment. Writes one folder that all pods share, instead of one for each node.",
    };

    public static Command Create()
    {
        var command = new Command(
            "init",
            """
            Generate a settings file, a certificate and a token for each machine, and a certificate authority (CA) for the cluster.
            Without --node, it prompts for the machines. Run it again to add nodes, which inherit the first seed's settings.

            Examples:
              actordist init --node n1=node1.example --node n2=node2.example --node n3=node3.example
              actordist init --node n4=node4.example
              actordist init --retire n1
              actordist init --renew
              actordist init --kubernetes default
            """)
        {
            Nodes, Retire, Folder, Data, Renew, Names, DualStack, Kubernetes,
        };
        command.SetAction((parsed, _) => RunAsync(parsed));
        return command;
    }

    private static async Task<int> RunAsync(ParseResult parsed)
    {
        var console = parsed.InvocationConfiguration;
        try
        {
            var folder = new ClusterFolder(Path.GetFullPath(parsed.GetValue(Folder)!), TimeProvider.System);
            var names = Array.ConvertAll(parsed.GetValue(Names)!, name => HostAddress.ParseHost(name)?.Host
                ?? throw new SettingException($"--san takes a DNS name or an IP address without a port; got '{name}'."));
            if (parsed.GetValue(Renew) && parsed.GetValue(Retire) is [_, ..])
                throw new SettingException("run --retire and --renew separately.");
            if (parsed.GetValue(Kubernetes) is { } space)
                await WritePodsAsync(folder, PodPlan.In(space), names, parsed, console.Output);
            else if (parsed.GetValue(Renew))
                await RenewAsync(folder, names, console.Output);
            else
                await AddAsync(folder, names, parsed, console.Output);
            return 0;
        }
        catch (Exception e) when (NodeStartup.IsRefusal(e)
            || e is IOException or UnauthorizedAccessException or CryptographicException or FormatException)
        {
            await console.Error.WriteLineAsync($"actordist init: {e.Message}");
            return NodeProcess.ExitCannotStart;
        }
    }

    private static async Task RenewAsync(ClusterFolder folder, string[] names, TextWriter output)
    {
        foreach (var node in folder.Renew(names))
            await output.WriteLineAsync($"{node.Name}: copy node.key and node.pem from {folder.FolderOf(node)} to {node.Host}.");
        if (folder.HasPods)
            await output.WriteLineAsync($"Pods: replace the secret actordist with the files in {folder.PodFolder}.");
        await output.WriteLineAsync("Running nodes reload them within seconds.");
    }

    private static async Task WritePodsAsync(ClusterFolder folder, PodPlan pods, string[] names, ParseResult parsed, TextWriter output)
    {
        if (Array.Find<Option>([Nodes, Retire, Renew, Data], option => parsed.GetResult(option) is { Implicit: false }) is { } other)
            throw new SettingException($"--kubernetes cannot be combined with {other.Name}.");
        if (folder.HasPods)
            throw new SettingException($"{folder.PodFolder} exists. Use --renew for a new certificate, or --folder for another cluster.");

        var cluster = folder.Known.Count > 0
            ? "They continue this folder's cluster, and cannot bootstrap a new one."
            : "They form a new cluster.";
        folder.Write(pods, names, BindOf(parsed, folder.Existing));
        await output.WriteLineAsync(
            $"""
            Wrote the files for the pods of {pods.Service}. {cluster}

              1. kubectl create secret generic actordist -n {pods.Namespace} --from-file={folder.PodFolder}
              2. kubectl apply -n {pods.Namespace} -f deploy/kubernetes/actordist.yaml
            docs/operate/kubernetes.md has the next steps.

            Keep {folder.AuthorityFolder} private and backed up. Its key can issue certificates that join the cluster.
            """);
    }

    private static string? BindOf(ParseResult parsed, Config? existing) =>
        parsed.GetValue(DualStack) || existing?.GetString("akka.remote.dot-netty.tcp.hostname") is "::" ? "::" : null;

    private static async Task AddAsync(ClusterFolder folder, string[] names, ParseResult parsed, TextWriter output)
    {
        if (folder.HasPods)
            throw new SettingException("this cluster runs on Kubernetes. Add and remove its nodes with kubectl scale.");

        var (existing, known) = (folder.Existing, folder.Known);
        var retired = parsed.GetValue(Retire)!.Distinct(StringComparer.Ordinal).Select(name =>
            known.FirstOrDefault(node => string.Equals(node.Name, name, StringComparison.Ordinal))
            ?? throw new SettingException($"--retire {name}: {parsed.GetValue(Folder)} has no such node.")).ToList();
        var given = parsed.GetValue(Nodes)!;
        var nodes = given.Length + retired.Count > 0 ? given : await AskAsync(Console.In, output);
        if (nodes.Count + known.Count == retired.Count)
            throw new SettingException("--retire would leave no node. Add the replacements with --node.");
        var inherited = parsed.GetResult(Data) is { Implicit: false } ? null : existing?.GetString("actordist.node.data");
        var port = known.Count > 0 ? known[0].Port : ClusterPlan.Port;
        var plan = ClusterPlan.Parse(nodes, [.. known.Except(retired)], inherited ?? parsed.GetValue(Data)!, port) with
        {
            Retired = retired,
            Bind = BindOf(parsed, existing),
        };
        folder.Write(plan, names);
        if (retired.Count > 0)
        {
            await output.WriteLineAsync(
                $"""
                Retired {string.Join(", ", retired.Select(node => node.Name))}. The seeds are now {string.Join(", ", plan.Seeds)}.
                Append {folder.SeedsFile} to node.conf on every installed node. It applies at the next start.
                If a retired node is still a replica, run 'pbm replicas replace' or 'pbm replicas remove'.
                """);
        }

        if (plan.Nodes.Count > 0)
            await DescribeAsync(folder, plan, output);
    }

    private static async Task DescribeAsync(ClusterFolder folder, ClusterPlan plan, TextWriter output)
    {
        foreach (var node in plan.Nodes)
            await output.WriteLineAsync($"{node.Name}: {folder.FolderOf(node)}");
        var first = plan.Nodes[0];
        await output.WriteLineAsync(
            $"""

            For each node:
              1. Copy its folder to its machine: scp -r {folder.FolderOf(first)} {first.Host}:
              2. Validate it and list the ports to open: actordist check --config {first.Name}/node.conf
              3. Start it: actordist --config {first.Name}/node.conf
            To run it as a service, set its data directory to /var/lib/actordist (--data) and follow docs/operate/deploy.md.

            Keep {folder.AuthorityFolder} private and backed up. Its key can issue certificates that join the cluster.
            For pbm:
              export ACTORDIST_AUTHORITY={Path.Combine(folder.AuthorityFolder, "authority.pem")}
              export ACTORDIST_TOKEN=$(head -n 1 {Path.Combine(folder.FolderOf(first), "tokens")})
            """);
    }

    private static async Task<IReadOnlyList<string>> AskAsync(TextReader input, TextWriter output)
    {
        await output.WriteLineAsync("Enter the DNS name or IP address of each machine. An empty line ends the list.");
        var hosts = new List<string>();
        while (true)
        {
            await output.WriteAsync($"Machine {hosts.Count + 1}: ");
            if (await input.ReadLineAsync() is not { } line || line.Trim().Length == 0)
            {
                break;
            }

            hosts.Add(line.Trim());
        }

        await output.WriteLineAsync();
        return hosts.Count > 0 ? hosts : throw new SettingException("no machines were given. Pass --node NAME=HOST for each.");
    }
}
