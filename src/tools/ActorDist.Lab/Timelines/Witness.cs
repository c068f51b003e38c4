using ActorDist.Harness.Clients;
using ActorDist.Harness.Processes;

namespace ActorDist.Lab.Timelines;

/// <summary>Reads the cluster through a node that may die at any moment. A node that does not answer yields null.</summary>
internal static class Witness
{
    /// <summary>The node that reaches the most members, and its view. Nulls if none of the nodes is a member.</summary>
    public static async Task<(NodeProcess? Node, MembersView? View)> FindAsync(
        IEnumerable<NodeProcess> nodes, CancellationToken cancellation)
    {
        var answers = await Task.WhenAll(nodes.Select(async node => (Node: node, View: await MembersAsync(node, cancellation))));
        return answers.Where(answer => Reach(answer.View) > 0).OrderByDescending(answer => Reach(answer.View)).FirstOrDefault();
    }

    public static int Reach(MembersView? view) => view?.Members.Count(member => member.IsUp && !view.Suspects(member.Name)) ?? 0;

    public static Task<MembersView?> MembersAsync(NodeProcess node, CancellationToken cancellation) =>
        OrNullAsync(node.Client.MembersAsync(cancellation));

    /// <summary>The request shards, or the shards of all of an application's regions.</summary>
    public static async Task<ShardsView?> ShardsAsync(ClusterHome home, NodeProcess node, CancellationToken cancellation)
    {
        if (home.Spec.App is null)
            return await OrNullAsync(node.Client.ShardsAsync(cancellation));

        var members = home.Running.Where(each => each.IsMember);
        var reports = await Task.WhenAll(members.Select(each => AppReport.ReadAsync(each.Spec.Http, cancellation)));
        return new ShardsView(reports.All(report => report is not null), [.. reports.OfType<AppReport>().Select(each => each.AllShards())]);
    }

    public static Task<PhiView?> PhiAsync(NodeProcess node, CancellationToken cancellation) =>
        OrNullAsync(node.Client.PhiAsync(cancellation));

    private static async Task<T?> OrNullAsync<T>(Task<T> read)
        where T : class
    {
        try
        {
            return await read;
        }
        catch (HttpRequestException)
        {
            return null;
        }
    }
}
