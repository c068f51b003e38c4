using System.Collections;
using ActorDist.Core;
using Akka.Configuration;
using YamlDotNet.Core;
using YamlDotNet.RepresentationModel;

namespace ActorDist.Autoscale.Cloud.OpenStack;

/// <summary>
/// Reads clouds.yaml, using openstacksdk's search order: <c>OS_CLIENT_CONFIG_FILE</c>, the current directory, the user's configuration,
/// then /etc/openstack. Secrets are merged in from secure.yaml, which is located the same way.
/// </summary>
internal sealed class CloudsFile(IDictionary environment)
{
    private const int MaxMergeDepth = 8;
    private static readonly string[] Endings = [".yaml", ".yml", ".json"];

    /// <summary>Optional keys for which a list or a mapping would otherwise be ignored without an error.</summary>
    private static readonly string[] SingleValued = ["interface", "cacert", "_domain_name", "_domain_id", "compute_endpoint_override"];

    public static string Home(IDictionary environment) => environment["HOME"] as string
        ?? Environment.GetFolderPath(Environment.SpecialFolder.UserProfile, Environment.SpecialFolderOption.DoNotVerify);

    /// <summary>
    /// Reads a cloud's settings, with <c>auth</c> flattened into them. In rising precedence, the sources are the profile, clouds.yaml,
    /// secure.yaml and the region.
    /// </summary>
    /// <param name="cloud">The cloud's name.</param>
    /// <param name="region">The region that the node's settings choose, if any.</param>
    /// <exception cref="ConfigurationException">The file or the cloud is missing or malformed.</exception>
    public Dictionary<string, string> Read(string cloud, string? region)
    {
        var file = Find("OS_CLIENT_CONFIG_FILE", "clouds") ?? throw new ConfigurationException(
            $"No clouds.yaml was found for the cloud {cloud} in {string.Join(", ", Folders())}. Set OS_CLIENT_CONFIG_FILE to its path.");
        var clouds = Section(file, "clouds");
        if (clouds.GetValueOrDefault(cloud) is not YamlMappingNode entry)
            throw new ConfigurationException($"{file} has no cloud {cloud}; it has {string.Join(", ", clouds.Keys.DefaultIfEmpty("none"))}.");
        List<YamlNode?> layers = [entry, Section(Find("OS_CLIENT_SECURE_FILE", "secure"), "clouds").GetValueOrDefault(cloud)];
        if (Text(Flatten(layers).GetValueOrDefault("profile")) is { } profile)
            layers.Insert(0, Section(Search("clouds-public"), "public-clouds").GetValueOrDefault(profile));
        (region, var regionValues) = ChooseRegion(Flatten(layers), region, file);

        var names = new Dictionary<string, string>(StringComparer.Ordinal);
        foreach (var (key, value) in Flatten([.. layers, regionValues]))
        {
            if (Text(value) is { } text)
                names[key] = text;
            else if (value is not YamlScalarNode && Array.Exists(SingleValued, ending => key.EndsWith(ending, StringComparison.Ordinal)))
                throw new ConfigurationException($"{file}: '{key}' of the cloud {cloud} must be a single value.");
        }

        if (region is not null)
            names["region_name"] = region;
        return names;
    }

    private static (string? Name, YamlNode? Values) ChooseRegion(Dictionary<string, YamlNode> keys, string? wanted, string file)
    {
        var named = keys.GetValueOrDefault("region_name");
        wanted ??= Text(named)?.Split(',')[0].Trim() is { Length: > 0 } first ? first : null;
        var list = keys.GetValueOrDefault("regions");
        if (list is YamlMappingNode || Text(list) is not null)
            throw new ConfigurationException($"{file}: 'regions' must be a list.");
        var regions = ((list as YamlSequenceNode ?? named as YamlSequenceNode)?.Children ?? []).Select(each => (
            Name: Text(each) ?? Text(Entries(each).GetValueOrDefault("name"))
                ?? throw new ConfigurationException($"{file}: an entry of 'regions' has no name."),
            Values: Entries(each).GetValueOrDefault("values"))).ToList();
        if (regions.Count == 0)
            return (wanted, null);
        var index = regions.FindIndex(each => wanted is null || string.Equals(each.Name, wanted, StringComparison.Ordinal));
        if (index >= 0)
            return regions[index];
        throw new ConfigurationException(
            $"{file}: region '{wanted}' is not in 'regions'. Choose one of {string.Join(", ", regions.Select(each => each.Name))}.");
    }

    private static Dictionary<string, YamlNode> Flatten(IEnumerable<YamlNode?> layers)
    {
        var keys = new Dictionary<string, YamlNode>(StringComparer.Ordinal);
        foreach (var layer in layers.Select(layer => Entries(layer)))
        {
            foreach (var (key, value) in layer.Concat(Entries(layer.GetValueOrDefault("auth"))).Where(each => !IsNull(each.Value)))
                keys[OpenStackNames.Usual(key)] = value;
        }

        return keys;
    }

    /// <summary>A mapping with its merge keys resolved. YamlDotNet's MergingParser would report an overridden key as a duplicate.</summary>
    private static Dictionary<string, YamlNode> Entries(YamlNode? node, int depth = 0)
    {
        var entries = new Dictionary<string, YamlNode>(StringComparer.Ordinal);
        if (node is not YamlMappingNode mapping)
            return entries;
        if (depth > MaxMergeDepth)
            throw new ConfigurationException($"clouds.yaml, line {node.Start.Line}: '<<' is nested more than {MaxMergeDepth} levels deep.");
        foreach (var (key, value) in mapping.Children)
            entries[Text(key) ?? ""] = value;
        if (entries.Remove("<<", out var merged))
        {
            foreach (var (key, value) in ((merged as YamlSequenceNode)?.Children ?? [merged]).SelectMany(each => Entries(each, depth + 1)))
                entries.TryAdd(key, value);
        }

        return entries;
    }

    private static bool IsNull(YamlNode node) =>
        node is YamlScalarNode { Style: ScalarStyle.Plain, Value: null or "" or "~" or "null" or "Null" or "NULL" };

    private static string? Text(YamlNode? node) => node is YamlScalarNode scalar && !IsNull(scalar) ? scalar.Value : null;

    private static Dictionary<string, YamlNode> Section(string? file, string name) =>
        Entries(Entries(file is null ? null : Load(file)).GetValueOrDefault(name));

    private static YamlNode? Load(string file)
    {
        try
        {
            using var reader = new StringReader(PlainText.Decode(File.ReadAllBytes(file)));
            var yaml = new YamlStream();
            yaml.Load(reader);
            var documents = yaml.Documents.Select(document => document.RootNode).Where(root => !IsNull(root)).ToArray();
            return documents is [_, var second, ..]
                ? throw new ConfigurationException($"{file}, line {second.Start.Line}: a second YAML document is not supported.")
                : documents.FirstOrDefault();
        }
        catch (AnchorNotFoundException e)
        {
#pragma warning disable MA0054 // The library's message would quote an unquoted password that starts with a star.
            throw new ConfigurationException($"{file}, line {e.End.Line}: unknown YAML alias. Quote a value that starts with '*'.");
#pragma warning restore MA0054
        }
        catch (YamlException e)
        {
            throw new ConfigurationException($"{file}, line {e.End.Line}: invalid YAML: {e.Message}", e);
        }
        catch (InvalidOperationException e)
        {
            throw new ConfigurationException($"{file}: invalid YAML. Look for an unclosed bracket or quote.", e);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or FormatException)
        {
            throw new ConfigurationException($"{file} cannot be read: {e.Message}", e);
        }
    }

    private IEnumerable<string> Folders() => new[]
    {
        Directory.GetCurrentDirectory(),
        Path.Combine(Environment.GetFolderPath(Environment.SpecialFolder.ApplicationData, Environment.SpecialFolderOption.DoNotVerify), "openstack"),
        Path.Combine(Home(environment), ".config", "openstack"),
        "/etc/openstack",
    }.Distinct(StringComparer.Ordinal);

    private string? Find(string variable, string name) => environment[variable] is string { Length: > 0 } file ? file : Search(name);

    private string? Search(string name) =>
        Folders().SelectMany(folder => Endings.Select(ending => Path.Combine(folder, name + ending))).FirstOrDefault(File.Exists);
}
