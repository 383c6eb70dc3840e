"""The document as a Word file, its tables as an Excel workbook, and the slides as a PowerPoint file."""
