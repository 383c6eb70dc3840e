"""Labels, help texts and the glossary for the fields of the model."""
