using System.Text.Json.Nodes;
using Akka.Configuration;

namespace ActorDist.Autoscale.Cloud.OpenStack;

/// <summary>
/// An application credential, or a user name with a password and a project. This is not a record, because the generated ToString could
/// print the secret.
/// </summary>
internal sealed class KeystoneCredentials
{
    private const string DefaultDomain = "default";
    private readonly IReadOnlyDictionary<string, string> _names;
    private readonly bool _isApplication;

    private KeystoneCredentials(IReadOnlyDictionary<string, string> names, bool isApplication)
    {
        _names = names;
        _isApplication = isApplication;
    }

    /// <summary>Reads and validates the credentials.</summary>
    /// <param name="names">The settings, keyed as in clouds.yaml.</param>
    /// <param name="source">The origin of the settings, for error messages.</param>
    /// <exception cref="ConfigurationException">A value is missing or the auth type is unsupported. The message contains no
    /// secret.</exception>
    public static KeystoneCredentials Of(IReadOnlyDictionary<string, string> names, string source)
    {
        bool Has(string name) => names.GetValueOrDefault(name, "").Length > 0;
        var type = names.GetValueOrDefault("auth_type", "");
        if (type is not ("" or "password" or "v3password" or "v3applicationcredential"))
            throw new ConfigurationException($"{source}: auth_type {type} is not supported. Use a password or an application credential.");
        var hasUser = Has("username") || Has("user_id");
        if (Has("application_credential_secret"))
        {
            return Has("application_credential_id") || (Has("application_credential_name") && hasUser)
                ? new KeystoneCredentials(names, isApplication: true)
                : throw new ConfigurationException($"{source}: application_credential_secret requires application_credential_id.");
        }

        var missing = !hasUser ? "username" : !Has("password") ? "password" : !Has("project_name") && !Has("project_id") ? "project_name" : null;
        return missing is null
            ? new KeystoneCredentials(names, isApplication: false)
            : throw new ConfigurationException(
                $"{source}: there is no {missing}. A login needs username, password and project_name, or application_credential_id and application_credential_secret.");
    }

    /// <summary>The body of <c>POST /v3/auth/tokens</c>.</summary>
    public JsonObject Question()
    {
        if (_isApplication)
        {
            var credential = IdOr("application_credential_id", () => new JsonObject { ["name"] = _names["application_credential_name"], ["user"] = User() });
            credential["secret"] = _names["application_credential_secret"];
            return Auth("application_credential", credential);
        }

        var user = User();
        user["password"] = _names["password"];
        var question = Auth("password", new JsonObject { ["user"] = user });
        question["auth"]!["scope"] = new JsonObject { ["project"] = IdOr("project_id", () => InDomain("project")) };
        return question;
    }

    private static JsonObject Auth(string method, JsonObject credential) => new()
    {
        ["auth"] = new JsonObject { ["identity"] = new JsonObject { ["methods"] = new JsonArray(method), [method] = credential } },
    };

    private JsonObject User() => IdOr("user_id", () => InDomain("user"));

    /// <summary>Qualifies a user or project name with its domain. Unlike IDs, names are unique only within a domain.</summary>
    private JsonObject InDomain(string kind)
    {
        string[] keys =
            [$"{kind}_domain_id", $"{kind}_domain_name", "domain_id", "domain_name", "default_domain_id", "default_domain_name"];
        var domain = Array.Find(keys, key => _names.GetValueOrDefault(key, "").Length > 0) is { } found
            ? new JsonObject { [found.Split('_')[^1]] = _names[found] }
            : new JsonObject { ["id"] = DefaultDomain };
        return new JsonObject { ["name"] = _names[kind is "user" ? "username" : "project_name"], ["domain"] = domain };
    }

    private JsonObject IdOr(string id, Func<JsonObject> other) =>
        _names.GetValueOrDefault(id, "") is { Length: > 0 } value ? new JsonObject { ["id"] = value } : other();
}
