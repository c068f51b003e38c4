namespace ActorDist.Lab.Rewriting;

/// <summary>Rewrites Akka in the snapshot of a build, and tells the user the outcome.</summary>
internal static class SnapshotAkka
{
    /// <summary>Rewrites the program's folder unless the user has declined. If that fails, the folder keeps the stock files.</summary>
    public static void Prepare(string program, bool keepsStock)
    {
        if (AkkaRewriter.FilesIn(program).Count == 0)
            return;

        var notice = keepsStock ? "Akka is unchanged, so messages are not counted or followed." : Rewrite(program);
        File.WriteAllText(NoticeFile(program), notice);
    }

    /// <summary>Null for a program without Akka, and for the snapshot of an older lab.</summary>
    public static string? NoticeOf(string program) => File.Exists(NoticeFile(program)) ? File.ReadAllText(NoticeFile(program)) : null;

    private static string NoticeFile(string program) => $"{program}-akka.txt";

    private static string Rewrite(string program)
    {
        try
        {
            if (RewriteCache.OfUser is { } cache)
                cache.RewriteInPlace(program);
            else
                AkkaRewriter.Rewrite(program, program);
            return "Its copy of Akka is rewritten to count and follow messages. To turn that off, pass: --stock-akka";
        }
        catch (NotSupportedException e)
        {
            return $"The lab's hooks do not fit this version of Akka, so messages are not counted or followed. {e.Message}";
        }
    }
}
