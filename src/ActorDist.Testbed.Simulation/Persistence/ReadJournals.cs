using System.Reflection;
using System.Runtime.CompilerServices;
using ActorDist.Simulation;
using Akka.Actor;
using Akka.Configuration;
using Akka.Persistence.Query;

namespace ActorDist.Testbed.Simulation.Persistence;

/// <summary>
/// Answers an application's requests for a read journal. For Akka.Persistence.Sql, it returns an empty shell of the real class, whose
/// calls go to a <see cref="SimulatedReadJournal"/>.
/// </summary>
internal static class ReadJournals
{
    private const string SqlId = "akka.persistence.query.journal.sql";
    private const string SqlJournal = "Akka.Persistence.Sql.Query.SqlReadJournal";

    private static readonly Dictionary<(PersistenceQuery Extension, string Id), object> Shells = [];
    private static readonly ConditionalWeakTable<object, SimulatedReadJournal> Journals = [];

    /// <summary>Handles a call to <see cref="PersistenceQuery.ReadJournalFor"/>, or to a query of a shell.</summary>
    public static object? Intercept(string method, object instance, object?[] arguments)
    {
        if (instance is PersistenceQuery extension)
            return ShellFor(extension, (string)arguments[0]!);
        if (!Journals.TryGetValue(instance, out var journal))
            return null;
        var query = typeof(SimulatedReadJournal).GetMethod(method)
            ?? throw Simulator.Reject($"SimulatedDatabase does not support the persistence query {method}.");
        return query.Invoke(journal, BindingFlags.DoNotWrapExceptions, binder: null, arguments, culture: null);
    }

    /// <summary>Null for a system that started before the database was installed, and so has its real plugins.</summary>
    private static object? ShellFor(PersistenceQuery extension, string id)
    {
        if (Shells.TryGetValue((extension, id), out var known))
            return known;
        var system = ActorSystems.All.First(each => each.TryGetExtension<PersistenceQuery>(out var own) && own == extension);
        if (!system.Settings.Config.HasPath(SimulatedDatabase.Marker))
            return null;

        // The real write journal would have added the plugin's default settings.
        var settings = system.Settings.Config.GetConfig(id) ?? Config.Empty;
        var provider = settings.GetString("class", id is SqlId ? SqlJournal : "");
        var isSql = provider.StartsWith(SqlJournal, StringComparison.Ordinal);
        if (!isSql || Type.GetType($"{SqlJournal}, Akka.Persistence.Sql") is not { } type)
        {
            throw Simulator.Reject(
                $"SimulatedDatabase does not support the read journal '{id}'. It supports the persistence queries of Akka.Persistence.Sql "
                + "only. Use that plugin in the test, or leave out SimulatedDatabase.Install and use a store that needs no server.");
        }

        var shell = RuntimeHelpers.GetUninitializedObject(type);
        Journals.Add(shell, new SimulatedReadJournal(system, WritePluginOf(system, id, settings), settings));
        return Shells[(extension, id)] = shell;
    }

    /// <summary>The journal whose tables the read journal reads: the one that it names, its namesake, or the default one.</summary>
    private static string WritePluginOf(ActorSystem system, string id, Config settings)
    {
        if (settings.GetString("write-plugin", "") is { Length: > 0 } named)
            return named;
        var namesake = id.Replace(".query.journal.", ".journal.", StringComparison.Ordinal);
        var standard = system.Settings.Config.GetString("akka.persistence.journal.plugin", "akka.persistence.journal.inmem");
        var hasNamesake = !string.Equals(namesake, id, StringComparison.Ordinal) && system.Settings.Config.HasPath(namesake);
        return hasNamesake && id is not SqlId ? namesake : standard;
    }
}
