using Spectre.Console;

namespace ActorDist.Bench.Registers.Output;

/// <summary>A Markdown table in which all columns but the first are right-aligned.</summary>
internal sealed class MarkdownTable(params string[] columns)
{
    private const int Width = 300;
    private readonly List<string[]> _rows = [];

    /// <summary>Adds a row.</summary>
    public void Add(params string[] cells) => _rows.Add(cells);

    /// <summary>Prints it on standard output.</summary>
    public void Print()
    {
        using var text = new StringWriter();
        var console = AnsiConsole.Create(new AnsiConsoleSettings { Ansi = AnsiSupport.No, Out = new AnsiConsoleOutput(text) });
        console.Profile.Width = Width;
        var table = new Table().MarkdownBorder();
        for (var i = 0; i < columns.Length; i++)
        {
            table.AddColumn(new TableColumn(columns[i].EscapeMarkup()) { Alignment = i == 0 ? Justify.Left : Justify.Right });
        }

        foreach (var row in _rows)
        {
            table.AddRow([.. row.Select(cell => cell.EscapeMarkup())]);
        }

        console.Write(table);
        // The Markdown border adds blank lines above and below the table.
        Console.WriteLine(text.ToString().Trim());
    }
}
