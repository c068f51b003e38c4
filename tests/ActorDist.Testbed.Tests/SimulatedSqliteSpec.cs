using Akka.Hosting;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Xunit;

namespace ActorDist.Testbed.Tests;

[FullTier]
public sealed class SimulatedSqliteSpec
{
    [SimulatedTheory]
    [InlineData(false, true)]
    [InlineData(true, true)]
    [InlineData(false, false)]
    public async Task A_node_that_was_killed_inside_a_transaction_commits_after_its_restart(bool hasOwnStatics, bool isPooled)
    {
        var starts = 0;
        await using var cluster = await (hasOwnStatics ? SimulatedCluster.StartHostsAsync(1, Add) : TestedCluster.StartAsync(1, Add));
        await Task.Delay(TimeSpan.FromSeconds(1));
        await cluster.KillAsync("n1");
        await Task.Delay(TimeSpan.FromMinutes(1));
        await cluster.RecoverAsync();
        await Task.Delay(TimeSpan.FromMinutes(1));

        await using var connection = Open(cluster.First);
        await using var read = new SqliteCommand("select group_concat(x) from t", connection);
        Assert.Equal("2", await read.ExecuteScalarAsync());

        void Add(IServiceCollection services, HostedNode node) =>
            services.AddAkka("app", _ => { }).AddHostedService(_ => new Writer(() => Open(node), ++starts));

        SqliteConnection Open(TestedNode node)
        {
            var opened = new SqliteConnection($"Data Source={node.Folder}/app.db;Pooling={isPooled}");
            opened.Open();
            return opened;
        }
    }

    private sealed class Writer(Func<SqliteConnection> open, int value) : BackgroundService
    {
        protected override async Task ExecuteAsync(CancellationToken stoppingToken)
        {
            await using var connection = open();
            await using var transaction = await connection.BeginTransactionAsync(stoppingToken);
            await using var insert = connection.CreateCommand();
            insert.CommandText = $"create table if not exists t(x); insert into t values ({value})";
            await insert.ExecuteNonQueryAsync(stoppingToken);
            await Task.Delay(TimeSpan.FromSeconds(10), stoppingToken);
            await transaction.CommitAsync(stoppingToken);
        }
    }
}
