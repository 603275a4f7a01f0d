## Amounts

fault-amount-large = Este importe es demasiado grande.
fault-amount-ambiguous = Puede significar { $thousands } o { $decimal }. Escribe el que quieras decir.
fault-amount-thousands = Si quieres decir { $thousands }, escríbelo sin separador de miles.
fault-no-currency = No actúas en nombre de una cooperativa, así que se desconoce la moneda. Deja este campo vacío.

## Filters

fault-day = Escribe la fecha con año, mes y día, por ejemplo 2027-03-31.

## Problems in a list of members

list-empty = La lista no tiene miembros. Escribe un miembro en cada línea.
list-more-problems = { $count ->
        [one] Hay 1 fila más con problemas.
       *[other] Hay { $count } filas más con problemas.
    }
list-open-quote = Aquí se abren unas comillas (") que no se cierran. Ciérralas o quítalas.
list-encoding = No se pueden leer los caracteres de este nombre. Exporta los contactos de nuevo como UTF-8.
list-commented = Esta fila empieza por #, así que puede ser un miembro o un comentario. Borra la fila, quita el # o pon la primera celda entre comillas dobles.
list-above-headings = Esta fila tiene una cartera, pero está encima de los encabezados. Muévela debajo o bórrala.
list-needs-headings = No está claro qué celdas forman el nombre. Añade una primera fila de encabezados que incluya «nombre», y «correo» o «cartera».
list-extra-cells = Esta fila tiene más celdas que encabezados. Si el nombre lleva una coma, ponlo entre comillas dobles.
list-no-name = Esta fila no tiene nombre. Añade uno o borra la fila.
list-email-without-name = Esta fila tiene una dirección de correo, pero no un nombre. Añade un nombre.
list-long-name = El nombre tiene { $count } caracteres, y solo caben { $limit }.
list-hidden-in-name = El nombre contiene un carácter oculto, por ejemplo uno que cambia la dirección del texto. Borra el nombre y vuelve a escribirlo.
list-error-as-name = { $value } es un error de la hoja de cálculo, no un nombre. Corrige la fórmula o escribe el nombre.
list-email-in-name = El nombre contiene una dirección de correo, que verían otras personas. Quítala o muévela a una columna llamada «correo».
list-no-wallet = Esta fila no tiene cartera. Añade una o borra la fila. Si contiene los encabezados, llama a las columnas «nombre» y «cartera».
list-no-email = Esta fila no tiene dirección de correo. Añade una o borra la fila. Para invitar a alguien en papel, usa una lista con los encabezados «nombre» y «correo» y deja su dirección vacía.
list-without-email = No hay dirección de correo para { $names }. Tendrás que imprimir su invitación.
list-standing = { $value } no es una categoría. Escribe core, colaborador u observador, o cambia el nombre de la columna para ignorarla.
list-weight = { $value } no es un peso. Escribe un número entero entre 1 y { $limit }, solo con cifras, o cambia el nombre de la columna para ignorarla.
list-second-table = Las columnas { $first } y { $second } contienen una segunda tabla de miembros. Mueve sus filas debajo de la primera tabla o borra esas columnas.
list-standing-without-heading = La columna { $column } dice { $value }, pero no tiene encabezado, así que este miembro tendría voto. Ponle el encabezado «standing», u otro distinto para ignorarla.
list-unknown-columns = No está claro qué columna contiene los nombres. Ponle el encabezado «nombre», en una primera fila de encabezados.
list-unknown-file = Este archivo no se puede leer como lista. Sube un archivo de Excel (.xlsx), OpenDocument (.ods), CSV o vCard.
list-workbook-too-large = Esta hoja de cálculo ocupa más de { $limit } MB al descomprimirla. Guarda solo la lista como CSV y súbela.

## Notices about a list of members

list-skipped-lines = Se han omitido estas filas por ser títulos, comentarios o encabezados repetidos: { $rows }.
list-ignored-columns = Estas columnas no se guardarán: { $columns }.
list-skipped-wallets = Estas filas tienen una cartera, pero se han omitido porque empiezan por #: { $rows }. Para añadir a estos miembros, quita el #.
list-column = columna { $number }
list-ignored-standing = La fila { $row } dice { $value } en la columna ignorada { $column }, pero todos los miembros tendrán voto. Si esa columna indica quién vota, cambia su encabezado a «standing».
list-read-as-standing = La columna { $column } se ha leído como la categoría de cada miembro. Los colaboradores y los observadores no votan.
list-read-as-weight = La columna { $column } se ha leído como el peso de cada miembro, que solo cuenta en un grupo con pesos fijos.
list-joined-names = En estas filas se han unido varias celdas para formar el nombre: { $rows }. Para elegir las columnas, añade una primera fila de encabezados.
list-repeated-names = Estas filas tienen el mismo nombre que otra fila: { $rows }. Cada fila será un miembro distinto. Si una persona aparece dos veces, deja una sola fila.
list-several-addresses = Estas filas tienen varias direcciones de correo, y solo se usará la primera: { $rows }.
list-unused-emails = Las direcciones de correo se han ignorado y no se publicarán.
list-read-as-name = Los nombres se han leído de { $columns }. Si no es correcto, pon el encabezado «nombre» a la columna adecuada.
list-lapsed = Estas filas parecen de personas que ya no son miembros: { $rows }.
list-shared-addresses = Estas filas tienen la misma dirección de correo que otra fila: { $rows }. Cada fila será un miembro distinto. Si una persona aparece dos veces, deja una sola fila.
list-row = Fila { $row }, { $name }: { $note }
list-others = { $count } más
list-confirm = Si es correcto, vuelve a enviar el formulario.
