using System.Collections;

namespace ActorDist.Autoscale.Cloud.OpenStack;

/// <summary>
/// Normalizes OpenStack setting names, so that one parser handles clouds.yaml (<c>auth_url</c>), environment variables (<c>OS_AUTH_URL</c>)
/// and HOCON (<c>auth-url</c>).
/// </summary>
internal static class OpenStackNames
{
    /// <summary>openstacksdk's name for the cloud that is defined by environment variables.</summary>
    public const string Variables = "envvars";

    private const string Prefix = "OS_";

    private static readonly Dictionary<string, string> Older = new(StringComparer.Ordinal)
    {
        ["tenant_name"] = "project_name",
        ["tenant_id"] = "project_id",
        ["endpoint_type"] = "interface",
        ["ca_cert"] = "cacert",
        ["auth_plugin"] = "auth_type",
        ["default_domain"] = "default_domain_id",
        ["compute_endpoint"] = "compute_endpoint_override",
        ["compute_endpoint_type"] = "compute_interface",
    };

    /// <summary>Converts a setting name or a legacy alias to its current clouds.yaml spelling.</summary>
    public static string Usual(string name)
    {
        var usual = name.Replace('-', '_').ToLowerInvariant();
        return Older.GetValueOrDefault(usual, usual);
    }

    /// <summary>Reads the standard <c>OS_*</c> environment variables.</summary>
    public static Dictionary<string, string> OfVariables(IDictionary environment)
    {
        var names = new Dictionary<string, string>(StringComparer.Ordinal);
        foreach (DictionaryEntry variable in environment)
        {
            // openrc files unset a variable by making it empty.
            if (variable is { Key: string name, Value: string { Length: > 0 } value } && name.StartsWith(Prefix, StringComparison.Ordinal))
                names[Usual(name[Prefix.Length..])] = value;
        }

        return names;
    }
}
