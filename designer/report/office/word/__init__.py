"""Write the content tree as a Word document. Open ``writer.py`` first."""
