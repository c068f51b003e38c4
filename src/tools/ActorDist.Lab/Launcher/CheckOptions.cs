using System.CommandLine;
using ActorDist.Harness.Commands;
using ActorDist.Lab.AppChecks;
using ActorDist.Lab.Applications;

namespace ActorDist.Lab.Launcher;

/// <summary>The options that describe a check. <c>lab test</c> and <c>cluster traffic</c> share them.</summary>
internal sealed class CheckOptions
{
    private readonly Option<string?> _write = new("--write")
    {
        Description = "The call that changes something, as \"METHOD /path [body]\". {key} is a number that selects the entity, {guid} is "
            + "the same key as a GUID, {value} is a unique number, and {id} is a GUID that is unique to the write.",
        HelpName = "CALL",
    };

    private readonly Option<string?> _read = new("--read")
    {
        Description = "The call that shows the writes of a {key}, or the single write of an {id}, as \"[METHOD] /path [body]\".",
        HelpName = "CALL",
    };

    private readonly Option<string?> _model = new("--model")
    {
        Description = "What a write does. set (default): it adds a value. register: it replaces the value. counter: it adds {value} to a "
            + "total. siblings: it replaces the values that its client had read.",
        HelpName = string.Join('|', CheckDefinition.Models),
    };

    private readonly Option<string?> _body = new("--body") { Description = "The body of the writes that have none." };

    private readonly Option<string[]> _headers = new("--header")
    {
        Description = "A header of every call, as \"Name: value\". May be repeated.",
        DefaultValueFactory = _ => [],
    };

    private readonly Option<string?> _field = new("--field")
    {
        Description = "The part of a JSON reply that holds the values, such as items.sku. Default: the whole reply.",
        HelpName = "PATH",
    };

    private readonly Option<string?> _expect = new("--expect")
    {
        Description = "The text by which a read shows a write, if that is not its {value} or {id}. With --route: text that the answer to "
            + "the last call must contain.",
    };

    private readonly Option<int?> _occurrences = BoundedOption.Optional(
        "--occurrences", "How often a correct reply shows each value, as a page may in a link and its text. Default: 1.", 1, 100);

    private readonly Option<int?> _writesPerKey = BoundedOption.Optional(
        "--writes-per-key",
        "The most writes that one key gets. The first key gets nearly all of them before any fault, to reach its snapshots. "
            + $"Default: {CheckDefinition.DefaultWritesPerKey}, or {CheckDefinition.DefaultWritesPerRegister} for a register.",
        2,
        10_000);

    private readonly Option<string?> _context = new("--context")
    {
        Description = "For siblings: the JSON field of a read's reply that a write passes on as {context}, such as a vector clock.",
        HelpName = "PATH",
    };

    private readonly Option<bool> _retry = new("--retry")
    {
        Description = "After no answer or a server error, send the same call to the next node, with the same {id} and {value}.",
    };

    private readonly Option<bool> _strict = new("--strict")
    {
        Description = "A stale read of a set or a counter is a violation. Default: a read may lag for a while.",
    };

    public IReadOnlyList<Option> All =>
        [_write, _read, _model, _body, _headers, _field, _expect, _occurrences, _writesPerKey, _context, _retry, _strict];

    public CheckPlan Read(ParseResult parsed) => new()
    {
        Write = parsed.GetValue(_write),
        Read = parsed.GetValue(_read),
        Model = parsed.GetValue(_model),
        Body = parsed.GetValue(_body),
        Headers = parsed.GetRequiredValue(_headers),
        Field = parsed.GetValue(_field),
        Expect = parsed.GetValue(_expect),
        Occurrences = parsed.GetValue(_occurrences),
        WritesPerKey = parsed.GetValue(_writesPerKey),
        Context = parsed.GetValue(_context),
        Retry = parsed.GetValue(_retry),
        Strict = parsed.GetValue(_strict),
    };
}
