## The frame

nav-commons = Recursos
nav-sign-in = Entrar
nav-you = Tú
nav-more = Más
nav-sections = Secciones
your-groups = Tus grupos
export = Exportar
about-this-page = Verificar esta página
page-search = Buscar

## Groups

page-groups = Grupos
search-groups = Buscar grupos
no-groups = No se han encontrado grupos.
your-group = tu grupo
count-members = { $count ->
        [one] 1 miembro
       *[other] { $count } miembros
    }
count-open = { $count ->
        [one] 1 propuesta abierta
       *[other] { $count } propuestas abiertas
    }
