using System.CommandLine;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;
using ActorDist.Harness.Commands;
using ActorDist.Harness.Processes;
using ActorDist.Lab.Applications;
using ActorDist.Testbed.Processes;

namespace ActorDist.Lab.AppInit;

/// <summary><c>lab init</c>.</summary>
internal static class InitCommand
{
    private const string Example = """ "check": { "write": "POST /carts/{key}/items/{value}", "read": "GET /carts/{key}" }""";

    private static readonly JsonSerializerOptions Format = new()
    {
        WriteIndented = true,
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };

    public static Command Create()
    {
        var project = new Argument<string>("project") { Description = "A project file or its folder.", DefaultValueFactory = _ => "." };
        var document = new Option<string?>("--openapi")
        {
            Description = "An OpenAPI document in JSON. Default: one in the project's folder, or else the routes in its C# files.",
            HelpName = "FILE",
        };
        return new Command(
            "init",
            $"Write a first {AppFile.Name} for your application, and its JSON schema. The file's check has the likeliest write and read "
            + "among the application's routes. No file is overwritten, and the application is not started.")
        {
            project, document,
        }.WithAction((parsed, _) =>
        {
            foreach (var line in Run(parsed.GetRequiredValue(project), parsed.GetValue(document)))
                Console.WriteLine(line);
            return Task.FromResult(CommandAction.Done);
        });
    }

    /// <summary>Writes the files that are missing, and returns the lines for the user.</summary>
    /// <exception cref="ClusterException">The project or the document is invalid, or a file cannot be written.</exception>
    internal static IReadOnlyList<string> Run(string given, string? document)
    {
        // A file with groups may have no project beside it.
        var existing = Path.GetFullPath(Path.Combine(given, AppFile.Name));
        var path = File.Exists(existing) ? existing : AppFile.PathBeside(AppCompiler.FindProject(given, "init"));
        List<string> lines = File.Exists(path)
            ? [$"{path} exists, so it was left as it is. Editors find the schema through: \"$schema\": \"{AppFileSchema.Name}\""]
            : [.. WriteFirstFile(AppCompiler.FindProject(given, "init"), document)];

        var schema = Path.Combine(Path.GetDirectoryName(path)!, AppFileSchema.Name);
        if (File.Exists(schema))
        {
            lines.Add($"{schema} exists, so it was left as it is. To get this version's schema, delete it and repeat the command.");
            return lines;
        }

        WriteNew(schema, AppFileSchema.Described());
        return [$"Wrote {schema}.", .. lines];
    }

    private static string[] WriteFirstFile(string project, string? document)
    {
        document ??= OpenApiEndpoints.FindIn(project);
        var endpoints = document is null ? SourceEndpoints.Read(project) : OpenApiEndpoints.Read(document);
        var found = $"{endpoints.Count} routes in {document ?? "the project's C# files"}";
        var path = AppFile.PathBeside(project);
        var file = new JsonObject { ["$schema"] = AppFileSchema.Name };
        if (CheckGuess.From(endpoints) is not { } guess)
        {
            WriteNew(path, file);
            return [$"Wrote {path} without a check: among the {found}, no write has a matching read. Add one like this:", $" {Example}"];
        }

        var check = new JsonObject { ["model"] = guess.Model, ["write"] = guess.Write, ["read"] = guess.Read };
        if (guess.Body is { } body)
        {
            // A placeholder without quotes is no JSON, so such a body stays a string.
            check.Insert(2, "body", body.Contains(": {", StringComparison.Ordinal) ? body : JsonNode.Parse(body));
        }

        file["check"] = check;
        WriteNew(path, file);
        return
        [
            $"Wrote {path}. Its check is a guess from the {found}:",
            $"  model  {guess.Model}",
            $"  write  {guess.Write} {guess.Body}".TrimEnd(),
            $"  read   {guess.Read}",
            Installation.Current.Hint($"Correct it if it is wrong. Then run: lab.sh test --app {Path.GetDirectoryName(project)}"),
        ];
    }

    private static void WriteNew(string path, JsonNode content)
    {
        try
        {
            using var file = new StreamWriter(new FileStream(path, FileMode.CreateNew));
            file.WriteLine(content.ToJsonString(Format));
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            throw new ClusterException($"{path} cannot be written: {e.Message}", e);
        }
    }
}
