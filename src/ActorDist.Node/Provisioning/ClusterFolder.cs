using System.Security.Cryptography;
using ActorDist.Cluster.Registers.Bootstrap;
using ActorDist.Cluster.Tls;
using ActorDist.Core;
using ActorDist.Node.Configuration;
using Akka.Configuration;

namespace ActorDist.Node.Provisioning;

/// <summary>
/// The output of <c>actordist init</c>: one folder per node, to copy to its machine, and the <c>authority</c> folder. The operator keeps
/// the latter, whose CA key is needed to add nodes and renew certificates.
/// </summary>
internal sealed class ClusterFolder(string path, TimeProvider time)
{
    public const string AuthorityName = "authority";

    private const UnixFileMode OwnerOnly = UnixFileMode.UserRead | UnixFileMode.UserWrite;
    private const string Settings = "node.conf";
    private static readonly TimeSpan AuthorityValidity = TimeSpan.FromDays(3650);
    private static readonly TimeSpan NodeValidity = TimeSpan.FromDays(825);

    /// <summary>The nodes that were generated before. The seeds come first, in their order.</summary>
    public IReadOnlyList<PlannedNode> Known
    {
        get
        {
            var seeds = NodeFolders().Take(1).SelectMany(folder => SettingsIn(folder).GetStringList(SettingsText.Seeds)).ToList();
            return [.. NodeFolders().Select(NodeIn)
                .OrderBy(node => seeds.IndexOf($"{node.Host}:{node.Port}") is >= 0 and var at ? at : seeds.Count)];
        }
    }

    /// <summary>The settings of the first seed, which added nodes inherit. Null for a new cluster.</summary>
    public Config? Existing => Known is [var first, ..] ? SettingsIn(FolderOf(first)) : null;

    /// <summary>After a node was retired, one line with the new seeds, to append to the settings of installed nodes.</summary>
    public string SeedsFile => Path.Combine(path, "seeds.conf");

    /// <summary>The folder with the CA and the tokens.</summary>
    public string AuthorityFolder => Path.Combine(path, AuthorityName);

    /// <summary>The folder that all pods of a Kubernetes cluster share.</summary>
    public string PodFolder => Path.Combine(path, PodPlan.FolderName);

    /// <summary>Whether <see cref="PodFolder"/> has been written.</summary>
    public bool HasPods => File.Exists(Path.Combine(PodFolder, Settings));

    /// <summary>A node's folder.</summary>
    public string FolderOf(PlannedNode node) => Path.Combine(path, node.Name);

    /// <summary>Creates the folders of a plan's nodes. Existing nodes change only if a node is retired.</summary>
    public void Write(ClusterPlan plan, IReadOnlyList<string> names)
    {
        var existing = Known is [var first, ..] ? TextIn(FolderOf(first)) : null;
        using var authority = Authority();
        var (tokens, shared) = (Tokens(), SharedNames(names));
        var trusted = File.ReadAllText(Path.Combine(AuthorityFolder, "authority.pem"));
        if (plan.Retired.Count > 0)
            Retire(plan, tokens);

        // List every node in each bootstrap permit, so that a folder that is reused on a replacement machine cannot form a second cluster.
        var permit = BootstrapPermit.TextFor(Known.Concat(plan.Nodes).Select(node => node.Name), DateTimeOffset.UtcNow);
        foreach (var folder in NodeFolders().Where(folder => File.Exists(Path.Combine(folder, BootstrapPermit.FileName))))
            Put(folder, BootstrapPermit.FileName, permit, replaces: true);
        foreach (var node in plan.Nodes)
        {
            var folder = Directory.CreateDirectory(FolderOf(node)).FullName;
            Certify(authority, node, shared);
            Put(folder, "tokens", tokens, isSecret: true, replaces: true);
            Put(folder, "authority.pem", trusted);
            Put(folder, BootstrapPermit.FileName, permit, replaces: true);
            // Last, because this file marks the folder as complete.
            Put(folder, Settings, existing is null ? SettingsText.Of(node, plan) : SettingsText.Inherited(existing, node, plan));
        }
    }

    /// <summary>Creates <see cref="PodFolder"/>. If the folder has nodes, the pods continue their cluster and get no permit.</summary>
    public void Write(PodPlan pods, IReadOnlyList<string> names, string? bind)
    {
        var existing = Known is [var first, ..] ? TextIn(FolderOf(first)) : null;
        using var authority = Authority();
        var tokens = Tokens();
        Directory.CreateDirectory(PodFolder);
        Certify(authority, pods, SharedNames(names));
        Put(PodFolder, "tokens", tokens, isSecret: true, replaces: true);
        Put(PodFolder, "authority.pem", File.ReadAllText(Path.Combine(AuthorityFolder, "authority.pem")));
        var permit = BootstrapPermit.TextFor(pods.Initial.Select(pod => pod.Name), DateTimeOffset.UtcNow);
        if (existing is null)
            Put(PodFolder, BootstrapPermit.FileName, permit, replaces: true);
        Put(PodFolder, Settings, pods.Settings(existing, bind));
    }

    /// <summary>Replaces the certificates of all nodes, and that of the pods.</summary>
    public IReadOnlyList<PlannedNode> Renew(IReadOnlyList<string> names)
    {
        var nodes = Known;
        if (nodes.Count == 0 && !HasPods)
        {
            throw new SettingException($"{path} has no nodes. Pass the cluster's folder as --folder.");
        }

        using var authority = Authority();
        var shared = SharedNames(names);
        foreach (var node in nodes)
        {
            Certify(authority, node, shared);
        }

        if (HasPods)
            Certify(authority, PodPlan.Read(Path.Combine(PodFolder, Settings)), shared);
        return nodes;
    }

    private static Config SettingsIn(string folder) => HoconLayers.ReadFile(Path.Combine(folder, Settings));

    private static string TextIn(string folder) =>
        PlainText.Decode(File.ReadAllBytes(Path.Combine(folder, Settings))).ReplaceLineEndings("\n");

    private static PlannedNode NodeIn(string folder)
    {
        const string Host = "akka.remote.dot-netty.tcp.public-hostname";
        var settings = SettingsIn(folder);
        return new PlannedNode(
            Path.GetFileName(folder),
            settings.GetString(Host) ?? throw new SettingException($"{Path.Combine(folder, Settings)} must set {Host}."),
            settings.GetInt("akka.remote.dot-netty.tcp.port", ClusterPlan.Port));
    }

    /// <summary>Replaces the seeds. The retired folders are moved and not deleted, because they may contain a data directory.</summary>
    private void Retire(ClusterPlan plan, string tokens)
    {
        // A retired folder may have the only copy of the current tokens.
        Put(AuthorityFolder, "tokens", tokens, isSecret: true, replaces: true);
        var seeds = SettingsText.SeedList(plan);
        foreach (var folder in Known.Except(plan.Retired).Select(FolderOf))
            Put(folder, Settings, TextIn(folder).With(SettingsText.Seeds, seeds), replaces: true);
        File.WriteAllText(SeedsFile, $"\n{SettingsText.Seeds} = {seeds}\n");
        var retired = Directory.CreateDirectory(Path.Combine(AuthorityFolder, "retired")).FullName;
        foreach (var node in plan.Retired)
            Directory.Move(FolderOf(node), Path.Combine(retired, $"{node.Name}-{time.GetUtcNow().ToUnixTimeMilliseconds()}"));
    }

    private IEnumerable<string> NodeFolders() => Folders().Where(folder => Path.GetFileName(folder) is not PodPlan.FolderName);

    private List<string> Folders() => Directory.Exists(path)
        ? [.. Directory.EnumerateDirectories(path).Where(folder => File.Exists(Path.Combine(folder, Settings))).Order(StringComparer.Ordinal)]
        : [];

    private ClusterAuthority Authority()
    {
        var (certificate, key) = (Path.Combine(AuthorityFolder, "authority.pem"), Path.Combine(AuthorityFolder, "authority.key"));
        if (Folders().Count == 0 && !File.Exists(certificate) && !File.Exists(key))
        {
            using var created = ClusterAuthority.Create("ActorDist cluster authority", time.GetUtcNow(), AuthorityValidity);
            Directory.CreateDirectory(AuthorityFolder);
            Put(AuthorityFolder, "authority.key", created.KeyPem + "\n", isSecret: true);
            Put(AuthorityFolder, "authority.pem", created.CertificatePem + "\n");
        }

        if (Array.Find([certificate, key], file => !File.Exists(file)) is { } missing)
        {
            throw new SettingException($"{missing} is missing. Restore it: the existing nodes would reject certificates from a new CA.");
        }

        var issuer = CertificateReader.ReadAll(File.ReadAllBytes(certificate))[0].GetPublicKeyString();
        foreach (var file in Folders().Select(folder => Path.Combine(folder, "authority.pem")).Where(File.Exists))
        {
            var trusted = CertificateReader.ReadAll(File.ReadAllBytes(file)).Select(each => each.GetPublicKeyString());
            if (!trusted.Contains(issuer, StringComparer.Ordinal))
                throw new SettingException($"{file} does not contain the CA in {certificate}. Restore this cluster's authority folder.");
        }

        return ClusterAuthority.Read(File.ReadAllText(certificate), File.ReadAllText(key));
    }

    /// <summary>The most recently changed token file, because a rotation may have updated only some of the copies.</summary>
    private string Tokens()
    {
        var copies = Folders().Prepend(AuthorityFolder).Select(folder => Path.Combine(folder, "tokens")).Where(File.Exists);
        if (copies.MaxBy(File.GetLastWriteTimeUtc) is { } newest)
            return PlainText.Decode(File.ReadAllBytes(newest));
        var tokens = Convert.ToHexStringLower(RandomNumberGenerator.GetBytes(24)) + "\n";
        Put(AuthorityFolder, "tokens", tokens, isSecret: true);
        return tokens;
    }

    /// <summary>The extra names of every certificate. They are stored for renewals and added nodes.</summary>
    private string[] SharedNames(IReadOnlyList<string> added)
    {
        var file = Path.Combine(AuthorityFolder, "names");
        var stored = File.Exists(file) ? File.ReadAllLines(file) : [];
        string[] names = [.. stored.Select(line => line.Trim()).Where(line => line.Length > 0).Union(added, StringComparer.Ordinal)];
        if (added.Count > 0)
            File.WriteAllLines(file, names);
        return names;
    }

    private void Certify(ClusterAuthority authority, PlannedNode node, string[] names) =>
        Certify(authority, node.Name, [node.Host, .. names], FolderOf(node));

    /// <summary>Includes the hosts of the nodes that the pods replace, because clients may still use those.</summary>
    private void Certify(ClusterAuthority authority, PodPlan pods, string[] names) =>
        Certify(authority, "pods", [.. pods.Hosts, .. Known.Select(node => node.Host), .. names], PodFolder);

    private void Certify(ClusterAuthority authority, string name, string[] names, string folder)
    {
        var hosts = names.Union(["localhost", "127.0.0.1", "::1"], StringComparer.Ordinal);
        var (certificate, key) = authority.Issue(name, hosts, time.GetUtcNow(), NodeValidity);
        // Write the key first. A node that reloads between the two writes sees a mismatched pair and keeps the old one.
        Put(folder, "node.key", key, isSecret: true, replaces: true);
        Put(folder, "node.pem", certificate, replaces: true);
    }

    private static void Put(string folder, string name, string text, bool isSecret = false, bool replaces = false)
    {
        var file = Path.Combine(folder, name);
        if (File.Exists(file) && !replaces)
        {
            return;
        }

        var options = new FileStreamOptions { Mode = FileMode.Create, Access = FileAccess.Write };
        if (isSecret && !OperatingSystem.IsWindows())
        {
            options.UnixCreateMode = OwnerOnly;
        }

        using var writer = new StreamWriter(file, options);
        writer.Write(text);
    }
}
