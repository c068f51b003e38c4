using System.Collections;

namespace ActorDist.Autoscale.Cloud.OpenStack;

/// <summary>
/// What OpenStack's own clients call things: <c>auth_url</c>, <c>project_name</c> and so on in clouds.yaml, the same in capitals behind <c>OS_</c> in the
/// environment, and with hyphens in this program's settings. One reader of them serves all three.
/// </summary>
internal static class OpenStackNames
{
    /// <summary>The cloud that the variables describe, as openstacksdk calls it.</summary>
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

    /// <summary>A name as clouds.yaml has it today.</summary>
    public static string Usual(string name)
    {
        var usual = name.Replace('-', '_').ToLowerInvariant();
        return Older.GetValueOrDefault(usual, usual);
    }

    /// <summary>What the environment says, for any program that knows OpenStack.</summary>
    public static Dictionary<string, string> OfVariables(IDictionary environment)
    {
        var names = new Dictionary<string, string>(StringComparer.Ordinal);
        foreach (DictionaryEntry variable in environment)
        {
            // An empty variable is how openrc files unset one.
            if (variable is { Key: string name, Value: string { Length: > 0 } value } && name.StartsWith(Prefix, StringComparison.Ordinal))
                names[Usual(name[Prefix.Length..])] = value;
        }

        return names;
    }
}
