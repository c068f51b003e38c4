using System.Buffers;
using System.Text;
using ActorDist.Cluster.Crdts.Documents;
using ActorDist.Core.Clocks;
using ActorDist.Core.Crdts.Documents;
using ActorDist.Node.Http;
using ActorDist.Node.Http.Bodies;
using ActorDist.Node.Http.Description;

namespace ActorDist.Node.Capabilities.Crdts;

/// <summary>The HTTP API for shared documents: edits, cursors, and a resumable stream of server-sent events.</summary>
internal static class DocumentRoutes
{
    private const int MaxBody = 1024 * 1024;
    private const string Route = "/v1/documents/{name}";
    private const string EditExample = """{"revision": "9f0c.12", "index": 3, "delete": 1, "insert": "x", "session": "a1"}""";
    private const string CursorExample = """{"session": "a1", "name": "Ada", "index": 3}""";

    /// <summary>Maps the routes under /v1/documents.</summary>
    public static void MapDocumentRoutes(this IEndpointRouteBuilder routes)
    {
        var stopping = routes.ServiceProvider.GetRequiredService<IHostApplicationLifetime>().ApplicationStopping;
        routes.MapGet(Route + "/changes", Serve((http, documents) => FollowAsync(http, documents, stopping))).WithMetadata(new RouteDescription(
                "documents", "Streams the text, then each edit and the users who have the document open.",
                RouteInput.Query("session", "The ID of the editor session."),
                RouteInput.Query("as", "The user's display name."),
                RouteInput.Query("after", "Resumes after this revision."),
                RouteInput.Header(ServerSentEvents.ResumeHeader, "Same as after. Browsers send it when they reconnect."))
        {
            Answer = typeof(DocumentJson.TextChangeBody),
            OtherAnswers = [(200, typeof(DocumentJson.TextBody)), (200, typeof(DocumentJson.PresentBody)), (200, typeof(DocumentJson.DeletedBody))],
            IsStream = true,
            Refusals = [404, 409],
        });
        routes.MapPost(Route + "/edits", Serve(EditAsync)).WithMetadata(RepeatRule.Harmless, new RouteDescription(
                "documents", "Edits the text of the latest revision.", CrdtRoutes.WriteLevel, RouteInput.IdempotencyKey)
        {
            Body = typeof(DocumentJson.EditBody),
            Answer = typeof(DocumentJson.EditedBody),
            Refusals = [404, 409, 413],
        });
        routes.MapPost(Route + "/cursors", Serve(MoveAsync)).WithMetadata(RepeatRule.Harmless, new RouteDescription(
                "documents", "Publishes a cursor position to the other editors.")
        { Body = typeof(DocumentJson.CursorBody), Status = 204, Refusals = [404, 409] });

        RequestDelegate Serve(Func<HttpContext, IDocuments, Task> serve) => RefusedRequestException.Answered<IDocuments>(
            routes.ServiceProvider, (http, documents) => CrdtRefusals.AnsweredAsync(() => serve(http, documents)));
    }

    private static async Task EditAsync(HttpContext http, IDocuments documents)
    {
        var body = await RequestBody.ReadJsonAsync(http.Request, NodeJsonContext.Default.EditBody, MaxBody, EditExample)
            ?? throw RefusedRequestException.BadRequest($"The body is empty. Send an edit such as {EditExample}.");
        var edit = new DocumentEdit(Revision(body.Revision, "revision"), body.Index, body.Delete, body.Insert, body.Session, body.Cursor)
        {
            FirstId = body.Id is null ? null : FirstId(body.Id),
            Level = CrdtRoutes.Level(http, "w"),
        };
        if (body is { Id: not null, Delete: not 0 })
            throw RefusedRequestException.BadRequest("An edit with an id can only insert. Send the deletion separately.");
        // A client disconnect must not cancel the edit.
        var outcome = await documents.EditAsync(Name(http), edit, CancellationToken.None).WaitAsync(http.RequestAborted);
        var status = outcome.Kind switch
        {
            DocumentOutcomeKind.Accepted => StatusCodes.Status200OK,
            DocumentOutcomeKind.Stale => StatusCodes.Status409Conflict,
            _ => StatusCodes.Status503ServiceUnavailable,
        };
        await NodeJson.WriteAsync(
            http, status, new DocumentJson.EditedBody(outcome.Kind.ToString().ToLowerInvariant(), outcome.Revision.ToString(), outcome.Error));
    }

    private static async Task MoveAsync(HttpContext http, IDocuments documents)
    {
        var body = await RequestBody.ReadJsonAsync(http.Request, NodeJsonContext.Default.CursorBody, MaxBody, CursorExample)
            ?? throw RefusedRequestException.BadRequest($"The body is empty. Send a position such as {CursorExample}.");
        await documents.MoveAsync(Name(http), body.Session, body.Name, body.Index, http.RequestAborted);
        http.Response.StatusCode = StatusCodes.Status204NoContent;
    }

    private static async Task FollowAsync(HttpContext http, IDocuments documents, CancellationToken stopping)
    {
        var query = http.Request.Query;
        var after = ServerSentEvents.Seen(http.Request);
        DocumentRevision? seen = after.Length == 0 ? null : Revision(after, $"after or {ServerSentEvents.ResumeHeader}");
        using var reader = await documents.OpenAsync(
            Name(http), query["session"].ToString(), query["as"].ToString(), seen, http.RequestAborted);
        await ServerSentEvents.ServeAsync(
            http, reader.Events.ReadAllAsync(CancellationToken.None), (output, told) => Write(output, told, reader.Author), stopping);
    }

    private static Dot FirstId(string id)
    {
        try
        {
            return CharacterIds.Parse(id);
        }
        catch (FormatException)
        {
            throw RefusedRequestException.BadRequest($"id must be the change stream's author, a colon and a number from 1; it is '{id}'.");
        }
    }

    private static void Write(IBufferWriter<byte> output, DocumentEvent told, Origin author)
    {
        switch (told)
        {
            case DocumentOpened opened:
                Write(output, opened.Revision, new DocumentJson.TextBody(opened.Revision.ToString(), opened.Text)
                {
                    Ids = opened.FormatIds(),
                    Author = CharacterIds.Format(author),
                });
                break;
            case DocumentChanged changed:
                var body = DocumentJson.TextChangeBody.Of(changed.Change) with { Ids = changed.FormatIds() };
                Write(output, changed.Change.Revision, body);
                break;
            case DocumentPresent present:
                ServerSentEvents.WriteMessage(output, NodeJson.Line(new DocumentJson.PresentBody(present.Writers)));
                break;
            default:
                ServerSentEvents.WriteMessage(output, NodeJson.Line(new DocumentJson.DeletedBody(Deleted: true)));
                break;
        }
    }

    private static void Write<T>(IBufferWriter<byte> output, DocumentRevision revision, T body)
    {
        Encoding.UTF8.GetBytes($"id: {revision}\n", output);
        ServerSentEvents.WriteMessage(output, NodeJson.Line(body));
    }

    private static DocumentRevision Revision(string text, string input) => DocumentRevision.TryParse(text)
        ?? throw RefusedRequestException.BadRequest($"{input} must be a revision from the change stream, such as 9f0c.12; it is '{text}'.");

    private static string Name(HttpContext http) => (string)http.Request.RouteValues["name"]!;
}
